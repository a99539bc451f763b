package futago.build;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleNameEndingWith;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The house: which room may use which, as the tables in docs/development.md say.
class ArchitectureTest {
  private static final Path TABLES = Path.of("docs/development.md");
  private static final Pattern ROW = Pattern.compile("\\| `([a-z.]+)` \\| [^|]* \\| ([^|]*) \\|");
  private static final Pattern NAME = Pattern.compile("`([a-z.]+)`");
  private static final String ALL_BUT = "all above but ";

  private static String tables() throws IOException {
    return Files.readString(TABLES).replaceFirst("(?s).*\n## The house\n", "");
  }

  private static Map<String, List<String>> rooms() throws IOException {
    var rooms = new LinkedHashMap<String, List<String>>();
    for (String line : tables().lines().toList()) {
      Matcher row = ROW.matcher(line);
      if (row.matches() && !row.group(2).equals("all")) {
        List<String> named =
            NAME.matcher(row.group(2)).results().map(each -> each.group(1)).toList();
        rooms.put(
            row.group(1), row.group(2).startsWith(ALL_BUT) ? allBut(named, rooms.keySet()) : named);
      }
    }
    return rooms;
  }

  private static List<String> allBut(List<String> named, Set<String> rooms) {
    return rooms.stream()
        .filter(room -> named.stream().noneMatch(each -> (room + ".").startsWith(each + ".")))
        .toList();
  }

  private static final String TESTS =
      ArchitectureTest.class.getProtectionDomain().getCodeSource().getLocation().getPath();

  private static final JavaClasses HOUSE =
      new ClassFileImporter()
          .withImportOption(location -> !location.contains(TESTS))
          .importPackages("futago");

  @Test
  void everyRoomUsesOnlyWhatItsRowNames() throws IOException {
    Map<String, List<String>> rooms = rooms();
    assertThat(rooms).hasSizeGreaterThan(40);
    rooms.forEach(
        (room, mayUse) -> {
          String[] allowed =
              Stream.concat(
                      Stream.of(packagesOf(room)),
                      mayUse.stream().flatMap(r -> Stream.of(packagesOf(r))))
                  .toArray(String[]::new);
          noClasses()
              .that(resideInAnyPackage(packagesOf(room)))
              .should()
              .dependOnClassesThat(
                  resideInAPackage("futago..").and(not(resideInAnyPackage(allowed))))
              .because("room " + room + " may use only " + mayUse)
              .check(HOUSE);
        });
  }

  @Test
  void everyListedPackageExists() throws IOException {
    String[] listed =
        ROW.matcher(tables())
            .results()
            .flatMap(row -> NAME.matcher(row.group(2) + " `" + row.group(1) + "`").results())
            .flatMap(name -> Stream.of(packagesOf(name.group(1))))
            .distinct()
            .toArray(String[]::new);
    assertThat(listed).hasSizeGreaterThan(40);
    assertThat(Stream.of(listed).filter(name -> HOUSE.that(resideInAPackage(name)).isEmpty()))
        .as("packages that %s lists but that have no classes", TABLES)
        .isEmpty();
  }

  @Test
  void noStageUsesAnother() {
    slices().matching("futago.stage.(*)..").should().notDependOnEachOther().check(HOUSE);
  }

  @Test
  void noViewModelKnowsANode() {
    noClasses()
        .that(resideInAPackage("futago.ui..").and(simpleNameEndingWith("Model")))
        .should()
        .dependOnClassesThat(resideInAnyPackage("javafx.scene..", "javafx.stage.."))
        .because("view models are tested without a window")
        .check(HOUSE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"src/main/java/futago", "src/simulator/java/futago"})
  void everyPackageSaysItsPurpose(Path sources) throws Exception {
    try (var directories = Files.walk(sources)) {
      List<Path> silent =
          directories
              .filter(Files::isDirectory)
              .filter(ArchitectureTest::holdsSources)
              .filter(directory -> !Files.exists(directory.resolve("package-info.java")))
              .toList();
      assertThat(silent).isEmpty();
    }
  }

  private static boolean holdsSources(Path directory) {
    try (var files = Files.list(directory)) {
      return files.anyMatch(file -> file.toString().endsWith(".java"));
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }

  private static String[] packagesOf(String room) {
    // `remote` is the port alone; its SSH implementation is a room of its own, as are the stages'
    // parts. Who may use `cluster` may use what it is, how it is read and judged, and what can be
    // done to it.
    return switch (room) {
      case "cluster" ->
          Stream.of("model", "reading", "health", "action")
              .map(part -> "futago.cluster." + part)
              .toArray(String[]::new);
      case "stage", "simulator.host", "simulator.pacemaker" ->
          new String[] {"futago." + room + ".."};
      default -> new String[] {"futago." + room};
    };
  }
}
