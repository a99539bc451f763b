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
import futago.engine.Journal;
import futago.engine.Runner;
import futago.operation.OperationRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Enforces the rules of docs/dev/architecture.md.
class ArchitectureTest {
  /// The layers, from the lowest. A package can use those of its own layer and of lower ones.
  private static final List<List<String>> LAYERS =
      List.of(
          List.of("text", "local", "log", "command", "manual", "spec", "remote", "platform"),
          List.of("engine", "stage", "slide", "cluster"),
          List.of("operation"),
          List.of("practice", "report"),
          List.of("cli", "ui"),
          List.of("app"));

  private static final Pattern TEXT_BLOCK = Pattern.compile("(?s)\"{3}\n(.*?)\"{3}");

  private static final String TESTS =
      ArchitectureTest.class.getProtectionDomain().getCodeSource().getLocation().getPath();

  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(location -> !location.contains(TESTS))
          .importPackages("futago");

  @Test
  void everyTopLevelPackageIsInALayer() throws IOException {
    try (Stream<Path> directories = Files.list(Path.of("src/main/java/futago"))) {
      assertThat(directories.filter(Files::isDirectory).map(each -> each.getFileName().toString()))
          .containsExactlyInAnyOrderElementsOf(LAYERS.stream().flatMap(List::stream).toList());
    }
  }

  @Test
  void noPackageUsesAHigherLayer() {
    for (int layer = 0; layer < LAYERS.size() - 1; layer++) {
      List<String> higher =
          LAYERS.subList(layer + 1, LAYERS.size()).stream().flatMap(List::stream).toList();
      forbid(LAYERS.get(layer), higher);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"futago.(*)..", "futago.(**)"})
  void packagesFormNoCycle(String slice) {
    JavaClasses product = CLASSES.that(not(resideInAPackage("futago.simulator..")));
    slices().matching(slice).should().beFreeOfCycles().check(product);
  }

  @Test
  void observingAClusterNeedsNoEngine() {
    forbid(List.of("cluster"), List.of("engine", "stage"));
  }

  @Test
  void theFrontEndsDoNotUseEachOther() {
    forbid(List.of("cli"), List.of("ui"));
    forbid(List.of("ui"), List.of("cli"));
  }

  @Test
  void oneClassStartsTheEngineAndOpensTheJournal() {
    noClasses()
        .that()
        .resideOutsideOfPackage("futago.engine")
        .and()
        .doNotBelongToAnyOf(OperationRun.class)
        .should()
        .dependOnClassesThat()
        .belongToAnyOf(Runner.class, Journal.class)
        .check(CLASSES);
  }

  @Test
  void theSimulatorIsIndependentOfWhatItTests() {
    forbid(LAYERS.stream().flatMap(List::stream).toList(), List.of("simulator"));
    forbid(
        List.of("simulator"),
        List.of("remote", "platform", "engine", "stage", "cluster", "operation"));
  }

  private static void forbid(List<String> users, List<String> used) {
    noClasses()
        .that(resideInAnyPackage(packages(users)))
        .should()
        .dependOnClassesThat(resideInAnyPackage(packages(used)))
        .check(CLASSES);
  }

  private static String[] packages(List<String> topLevel) {
    return topLevel.stream().map(name -> "futago." + name + "..").toArray(String[]::new);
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

  /// ShellCheck does not see a script in a Java string. The exceptions are tables.
  @Test
  void longScriptsAreInFiles() throws IOException {
    var found = new TreeSet<String>();
    try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (TEXT_BLOCK
            .matcher(Files.readString(file))
            .results()
            .anyMatch(block -> block.group(1).strip().lines().count() >= 10)) {
          found.add(file.getFileName().toString());
        }
      }
    }

    assertThat(found)
        .containsExactly(
            "BackupCause.java",
            "BackupStatusQuery.java",
            "Diagnosis.java",
            "NameRules.java",
            "SettingNames.java");
  }

  private static boolean holdsSources(Path directory) {
    try (var files = Files.list(directory)) {
      return files.anyMatch(file -> file.toString().endsWith(".java"));
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }
}
