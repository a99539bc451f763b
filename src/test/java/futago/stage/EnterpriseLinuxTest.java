package futago.stage;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Action;
import futago.command.Facts;
import futago.command.FileScripts;
import futago.command.LocalShell;
import futago.command.Probe;
import futago.command.Run;
import futago.command.Shell;
import futago.command.WaitFor;
import futago.command.WriteFile;
import futago.engine.Step;
import futago.engine.StepState;
import futago.platform.Platforms;
import futago.spec.ExampleSpec;
import futago.spec.PlatformName;
import futago.stage.pacemaker.AgentFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the Enterprise Linux commands with the real tools as packaged by Debian: dnf with stub
/// repositories, and pcs with a CIB file.
@Tag("el")
class EnterpriseLinuxTest {
  private static final PlanInput INPUT =
      new PlanInput(
          ExampleSpec.of(Optional.of(PlatformName.EL_COROSYNC)),
          StageFixture.ALICE,
          Platforms.planned(PlatformName.EL_COROSYNC, "18"),
          StageFixture.input().secrets());

  /// The constraint that DRBD's fence-peer handler adds, which allows promotion only on alice.
  private static final String FORBIDDEN =
      "<rsc_location rsc=\"ms_drbd\" id=\"drbd-fence-by-handler-pgsql-ms_drbd\"><rule"
          + " role=\"Promoted\" score=\"-INFINITY\" id=\"r\"><expression attribute=\"#uname\""
          + " operation=\"ne\" value=\"alice\" id=\"e\"/></rule></rsc_location>";

  @TempDir private Path directory;

  private final LocalShell shell = new LocalShell("sh", Path.of("/nowhere"));

  private LocalShell.Result ran(String script) {
    LocalShell.Result result = shell.run(Run.script(script));
    assertThat(result.status()).as(script + "\n" + result.output() + result.error()).isZero();
    return result;
  }

  private static Step step(String id) {
    return TalkFixture.step(INPUT, id);
  }

  /// Writes the plan's resource configuration, with `from` replaced by `to`, and loads it into the
  /// CIB file.
  private String load(String file, String from, String to) throws Exception {
    String text =
        StageFixture.written(
            INPUT, "pacemaker.configuration", NodePaths.resources(INPUT.platform()));
    assertThat(text).contains(from);
    Path resources = Files.writeString(directory.resolve("pgsql.pcs"), text.replace(from, to));
    Run load = INPUT.platform().shell().load(resources.toString());
    return ran("export CIB_file=" + file + "; " + withAgent(load.argv())).error();
  }

  /// pcs checks a resource against its agent, which only this command gets to see.
  private String withAgent(List<String> command) throws Exception {
    for (WriteFile file : AgentFiles.files()) {
      Path copy = directory.resolve(file.path().substring(1));
      Files.createDirectories(copy.getParent());
      assertThat(Files.writeString(copy, file.content().shown()).toFile().setExecutable(true))
          .isTrue();
    }
    String script =
        "mount -t overlay agent -o lowerdir=%s/usr/lib/ocf:/usr/lib/ocf /usr/lib/ocf && exec %s"
            .formatted(directory, Shell.quote(command));
    return Shell.quote(List.of("unshare", "--mount", "sh", "-c", script));
  }

  /// Returns the CIB without its header, which contains version counters.
  private static String configuration(String file) throws Exception {
    return Files.readString(Path.of(file)).replaceFirst("(?s).*?<configuration>", "");
  }

  @Test
  void pcsMakesTheResourcesAndBringsThemUpToDate() throws Exception {
    String live = directory.resolve("live.xml").toString();
    ran("cibadmin --empty >" + live);

    assertThat(load(live, "timeout=\"3600s\"", "timeout=\"3600s\"")).contains("CIB updated");
    ran("crm_verify -V --xml-file " + live);
    ran(
        "CIB_file=%s cibadmin --modify --allow-create --scope constraints --xml-text %s"
            .formatted(live, Shell.quote(FORBIDDEN)));
    String before = configuration(live);
    assertThat(load(live, "timeout=\"3600s\"", "timeout=\"3600s\"")).contains("nothing to push");
    assertThat(load(live, "timeout=\"3600s\"", "timeout=\"3601s\"")).contains("CIB updated");

    assertThat(configuration(live))
        .isEqualTo(before.replace("timeout=\"3600s\"", "timeout=\"3601s\""))
        .contains("drbd-fence-by-handler", "promoted-max", "group_pgsql_and_ms_drbd_promoted");
  }

  private LocalShell.Result onHost(List<String> argv) {
    String script = Path.of("src/test/resources/el/repositories.sh").toAbsolutePath().toString();
    return shell.run(
        Run.script(
            Shell.quote(List.of("sh", script, directory.toString())) + " " + Shell.quote(argv)));
  }

  /// Runs the step's probes on the test host and returns the step's state.
  private StepState look(Step step) {
    var answers = new HashMap<String, Facts.Answer>();
    var probes = new ArrayList<Probe>(step.probes(StageFixture.ALICE));
    for (Action action : step.actions(StageFixture.ALICE)) {
      if (action instanceof WriteFile file) {
        probes.add(FileScripts.stateOf(file));
      }
    }
    for (Probe probe : probes) {
      String script =
          probe
              .script()
              .replaceAll("https://\\S*/yum/18/\\S*/", "file:///srv/pgdg18/")
              .replaceAll("https://elrepo\\S*/", "file:///srv/elrepo/")
              .replace("/sys/class/dmi/id", "/nowhere");
      assertThat(script).doesNotContain("https://");
      LocalShell.Result answer = onHost(List.of("sh", "-c", script));
      answers.put(probe.name(), new Facts.Answer(answer.status(), answer.output().strip()));
    }
    var facts = new Facts("alice", answers);
    return step.check(StageFixture.ALICE, facts, Map.of("alice", facts));
  }

  private void take(String id) {
    Step step = step(id);
    assertThat(look(step)).as(id + " before").isInstanceOf(StepState.Missing.class);
    for (Action action : step.actions(StageFixture.ALICE)) {
      Run run = action instanceof WaitFor wait ? wait.probe() : (Run) action;
      LocalShell.Result result = onHost(run.argv());
      assertThat(result.status())
          .as(id + ": " + run.argv() + "\n" + result.output() + result.error())
          .isZero();
    }
    assertThat(look(step)).as(id + " afterwards").isInstanceOf(StepState.Satisfied.class);
  }

  /// The repository's release package is installed by URL, which dnf treats like a local file.
  @Test
  void dnfRefusesADescriptionThatTheKnownKeyHasNotSigned() {
    String script = Path.of("src/test/resources/el/signed.sh").toAbsolutePath().toString();
    assertThat(onHost(List.of("true")).status()).isZero();
    ran(Shell.quote(List.of("sh", script, directory.toString())));
    Run install = (Run) step("install.pgdg-repository").actions(StageFixture.ALICE).getLast();
    var said = new HashMap<String, String>();
    for (String signed : List.of("not", "by-another", "by-known")) {
      List<String> argv = new ArrayList<>(install.argv());
      argv.set(argv.size() - 1, "file:///srv/" + signed + "/pgdg-redhat-repo-42-1.noarch.rpm");
      onHost(List.of("rpm", "--import", "/srv/known.asc"));
      LocalShell.Result result = onHost(argv);
      said.put(signed, result.status() + " " + result.output() + result.error());
    }

    assertThat(said.get("not")).startsWith("1 ").contains("is not signed");
    assertThat(said.get("by-another")).startsWith("1 ").contains("Public key for");
    assertThat(said.get("by-known")).startsWith("0 ");
  }

  @Test
  void dnfFindsEveryPackageWhereThePlanLooksForIt() {
    assertThat(look(step("install.rehearsal"))).isInstanceOf(StepState.Satisfied.class);
    assertThat(onHost(List.of("ls", "/var/tmp", "/var/cache/dnf")).output())
        .as("what it leaves behind")
        .doesNotContain("futago", ".solv");

    take("install.add-on");
    take("install.one-postgresql");
    take("install.postgresql");
    take("install.pacemaker");
    take("install.drbd-with-module");

    assertThat(onHost(List.of("rpm", "-q", "postgresql18-server")).output())
        .as("PGDG's, not the distribution's")
        .startsWith("postgresql18-server-18.4");
  }
}
