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

/// Enforces the package dependencies that docs/architecture.md lists.
class ArchitectureTest {
  private static final Path TABLES = Path.of("docs/architecture.md");
  private static final Pattern ROW = Pattern.compile("\\| `([a-z.]+)` \\| [^|]* \\| ([^|]*) \\|");
  private static final Pattern NAME = Pattern.compile("`([a-z.]+)`");
  private static final String ALL_BUT = "All of the above except ";

  private static String tables() throws IOException {
    return Files.readString(TABLES).replaceFirst("(?s).*\n## Package dependencies\n", "");
  }

  private static Map<String, List<String>> packages() throws IOException {
    var packages = new LinkedHashMap<String, List<String>>();
    for (String line : tables().lines().toList()) {
      Matcher row = ROW.matcher(line);
      if (row.matches() && !row.group(2).equals("All packages")) {
        List<String> named =
            NAME.matcher(row.group(2)).results().map(each -> each.group(1)).toList();
        packages.put(
            row.group(1),
            row.group(2).startsWith(ALL_BUT) ? allBut(named, packages.keySet()) : named);
      }
    }
    return packages;
  }

  private static List<String> allBut(List<String> named, Set<String> packages) {
    return packages.stream()
        .filter(name -> named.stream().noneMatch(each -> (name + ".").startsWith(each + ".")))
        .toList();
  }

  private static final String TESTS =
      ArchitectureTest.class.getProtectionDomain().getCodeSource().getLocation().getPath();

  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(location -> !location.contains(TESTS))
          .importPackages("futago");

  @Test
  void everyPackageUsesOnlyWhatItsRowAllows() throws IOException {
    Map<String, List<String>> packages = packages();
    assertThat(packages).hasSizeGreaterThan(40);
    packages.forEach(
        (name, mayUse) -> {
          String[] allowed =
              Stream.concat(
                      Stream.of(packagesOf(name)),
                      mayUse.stream().flatMap(r -> Stream.of(packagesOf(r))))
                  .toArray(String[]::new);
          noClasses()
              .that(resideInAnyPackage(packagesOf(name)))
              .should()
              .dependOnClassesThat(
                  resideInAPackage("futago..").and(not(resideInAnyPackage(allowed))))
              .because("package " + name + " may use only " + mayUse)
              .check(CLASSES);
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
    assertThat(Stream.of(listed).filter(name -> CLASSES.that(resideInAPackage(name)).isEmpty()))
        .as("packages that %s lists but that have no classes", TABLES)
        .isEmpty();
  }

  @Test
  void noStageUsesAnother() {
    slices().matching("futago.stage.(*)..").should().notDependOnEachOther().check(CLASSES);
  }

  @Test
  void theSharedStageCodeFormsNoCycleWithAStage() {
    noClasses()
        .that()
        .resideInAPackage("futago.stage")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("futago.stage.*..")
        .check(CLASSES);
  }

  @Test
  void theEngineKnowsNothingOfBackups() {
    noClasses()
        .that()
        .resideInAPackage("futago.engine")
        .should()
        .dependOnClassesThat()
        .haveSimpleNameContaining("Backup")
        .check(CLASSES);
  }

  @Test
  void noViewModelKnowsANode() {
    noClasses()
        .that(resideInAPackage("futago.ui..").and(simpleNameEndingWith("Model")))
        .should()
        .dependOnClassesThat(resideInAnyPackage("javafx.scene..", "javafx.stage.."))
        .because("view models are tested without a window")
        .check(CLASSES);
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

  private static String[] packagesOf(String name) {
    // A package name excludes its subpackages, except in these cases.
    return switch (name) {
      case "cluster" ->
          Stream.of("model", "reading", "health", "action")
              .map(part -> "futago.cluster." + part)
              .toArray(String[]::new);
      case "stage", "simulator.host", "simulator.pacemaker" ->
          new String[] {"futago." + name + ".."};
      default -> new String[] {"futago." + name};
    };
  }
}
