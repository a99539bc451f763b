package futago.stage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.reading.BackupExample;
import futago.command.Facts;
import futago.command.LocalShell;
import futago.command.Run;
import futago.command.Secret;
import futago.command.Template;
import futago.engine.StepState;
import futago.platform.Platforms;
import futago.remote.CommandResult;
import futago.remote.RemoteNode;
import futago.remote.ScriptedNode;
import futago.spec.ClusterSpec;
import futago.spec.PlatformName;
import futago.spec.SpecReader;
import futago.spec.WitnessSpec;
import futago.stage.AlertInput;
import futago.stage.PlanInput;
import futago.text.Message;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests that a repository whose disk is not mounted is not taken for one that has lost its files.
class UnmountedRepositoryTest {
  private static final BackupSecrets SECRETS =
      new BackupSecrets(Secret.of("key"), Secret.of("login"));

  private final ScriptedNode node =
      new ScriptedNode("alice").on("openssl", (_, _) -> new CommandResult(0, "empty", ""));
  private final ScriptedNode witness = new ScriptedNode(WitnessSpec.NAME);

  /// `@` is a directory in which `@/link` points to `my disk/backups`.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          fstab   | LABEL=b @/srv/b ext4 nofail 0 2  | @/srv/b | @/srv/b
          fstab   | LABEL=b @/srv// ext4 noauto      | @/srv/b | @/srv
          fstab   | LABEL=b @/my\\040disk ext4 ro     | @/link  | @/my disk
          b.mount | Where = @/srv/b                  | @/srv/b | @/srv/b
          b.mount | '#Where=@/srv/b'                 | @/srv/b | ''
          fstab   | '  #LABEL=b @/srv/b ext4 nofail' | @/srv/b | ''
          fstab   | LABEL=b @/srv/b ext4 nofail      | @/srv/bb | ''
          fstab   | LABEL=b @/srv/b/old ext4 nofail  | @/srv/b | ''
          fstab   | LABEL=root / ext4 defaults       | @/srv/b | ''
          fstab   | LABEL=swap none swap sw          | @/srv/b | ''
          fstab   | proc /proc/ proc defaults        | /proc/b | ''
          """)
  void onlyAListedMountPointOnThePathCounts(
      String file, String line, String directory, String unmounted, @TempDir Path temporary)
      throws Exception {
    Path home = temporary.toRealPath();
    String root = home.toString();
    Files.createDirectories(home.resolve("srv/b"));
    Files.createSymbolicLink(home.resolve("link"), home.resolve("my disk/backups"));
    Files.writeString(home.resolve(file), line.replace("@", root));
    String script =
        Template.render("backup/witness-unmounted.sh", Map.of())
            .replace("/etc/fstab", root + "/fstab")
            .replaceAll("/(etc|usr/lib)/systemd/system", root);

    LocalShell.Result result =
        new LocalShell("sh", home).run(Run.script(script, directory.replace("@", root)));

    assertThat(result.status()).as(result.error()).isZero();
    assertThat(result.output().strip()).isEqualTo(unmounted.replace("@", root));
  }

  @Test
  void anUnmountedWitnessDiskFailsTheCheckBeforeAnythingIsWritten() throws Exception {
    witness.on("/etc/fstab", (_, _) -> new CommandResult(0, "/srv\n", ""));
    assertThat(check(onWitness()).repositoryCheck())
        .isEqualTo(RepositoryCheck.Failed.onBoth(onWitness(), Message.of("backups.mount", "/srv")));

    witness.on("/etc/fstab", 2, "Input/output error");
    assertThat(check(onWitness()).repositoryCheck().toString()).contains("backups.mount.unknown");
    assertThat(node.runs()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "0, backup 20261221-020012F, subject=pgha:backups",
    "0, proven 1 20261221-020012F, subject=pgha:backups",
    "0, read-only, subject=pgha:backups",
    "2, backup 20261221-020012F, subject=pgha:backups",
    "0, waiting 0, Satisfied",
    "1, backup 20261221-020012F, backups.missing.lost"
  })
  void onlyTheRepositoryInUseNeedsAConfirmation(int inUse, String line, String expected)
      throws Exception {
    ClusterSpec spec = BackupExample.spec("{\"to\": \"sftp://backup@nas/srv/pg\"}");
    node.answers("backups-go-there", inUse, "");
    BackupInput input = check(spec);

    assertThat(state(spec, input, "backup.lost", line).toString()).contains(expected);
    assertThat(state(spec, input, "backup.archive", line) instanceof StepState.Conflict)
        .isEqualTo(expected.startsWith("subject"));
  }

  @Test
  void onlyANewlyInstalledWitnessGetsByWithAWarning() throws Exception {
    node.answers("backups-go-there", 0, "");
    BackupInput reinstalled = check(onWitness());
    assertThat(reinstalled.lossWarning(onWitness())).isPresent();
    assertThat(state(onWitness(), reinstalled, "backup.lost", "backup 1F"))
        .isInstanceOf(StepState.Missing.class);

    witness.on("getent", 1, "");
    BackupInput known = check(onWitness());
    assertThat(known.lossWarning(onWitness())).isEmpty();
    assertThat(state(onWitness(), known, "backup.lost", "backup 1F").toString())
        .contains("backups.emptied", "subject=pgha:backups");
  }

  private static ClusterSpec onWitness() throws Exception {
    return SpecReader.parse(Files.readString(Path.of("src/test/resources/programs/cluster.json")));
  }

  private BackupInput check(ClusterSpec spec) throws Exception {
    Map<String, RemoteNode> hosts = Map.of("alice", node, "bob", node, WitnessSpec.NAME, witness);
    return new BackupInput(
        SECRETS,
        Map.of("alice", SECRETS),
        RepositoryCheck.of(spec, hosts, SECRETS, RepositoryCheck.Depth.FULL),
        RestorePoint.LAST,
        new WitnessAccount(spec, SECRETS).isPending(hosts),
        BackupInput.OffsiteLogin.NONE);
  }

  /// @param line a line of `futago-backup state`
  private static StepState state(ClusterSpec spec, BackupInput backups, String id, String line) {
    var input =
        new PlanInput(
            spec,
            spec.firstNode(),
            Platforms.planned(PlatformName.DEBIAN_COROSYNC, spec),
            PlanInput.Secrets.fresh(Secret.password()),
            false,
            false,
            true,
            AlertInput.placeholder(spec));
    var facts =
        new Facts(
            "alice",
            Map.of(
                "archiving", new Facts.Answer(0, "7|1|on|"),
                "backups", new Facts.Answer(0, "now 1\n" + line + "\nend")));
    return new BackupSteps(input, backups)
        .inOrder().stream()
            .filter(step -> step.id().value().equals(id))
            .findFirst()
            .orElseThrow()
            .check(spec.firstNode(), facts, Map.of("alice", facts, "bob", facts));
  }
}
