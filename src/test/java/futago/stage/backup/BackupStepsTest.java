package futago.stage.backup;

import static futago.cluster.reading.BackupExample.spec;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import futago.command.Facts;
import futago.command.Secret;
import futago.command.UnansweredProbeException;
import futago.engine.StepState;
import futago.platform.Platforms;
import futago.spec.BackupRepository;
import futago.spec.ClusterSpec;
import futago.spec.InvalidSpecException;
import futago.spec.PlatformName;
import futago.spec.SpecReader;
import futago.spec.SpecWriter;
import futago.stage.PlanInput;
import futago.text.Message;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests how the backup steps handle specs, repository states and probe answers.
class BackupStepsTest {
  private static final String SFTP = "{\"to\": \"sftp://backup@nas/srv/pg\"}";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sftp://backup@nas/srv/pg/              | SFTP backup nas 22 /srv/pg
          backup@nas.local:/volume1/共有 フォルダ | SFTP backup nas.local 22 /volume1/共有 フォルダ
          ＳＦＴＰ：//u@[fd00::9]:2222/pg         | SFTP u fd00::9 2222 /pg
          s3://AKIA1@store.example:9000/bucket   | S3 AKIA1 store.example 9000 /bucket
          pgbackrest://u@vault:2222/pg           | HOST u vault 2222 /pg
          file:///mnt/nas                        | 'SHARE   0 /mnt/nas'
          """)
  void placesAsPeopleWriteThem(String to, String parts) throws Exception {
    ClusterSpec spec = spec("{\"to\": \"%s\", \"at\": \"2:30\"}".formatted(to));
    BackupRepository place = spec.backup().orElseThrow().repository();
    assertThat(
            "%s %s %s %d %s"
                .formatted(place.kind(), place.user(), place.host(), place.port(), place.path()))
        .isEqualTo(parts);
    assertThat(SpecReader.parse(SpecWriter.write(spec))).isEqualTo(spec);
  }

  @ParameterizedTest
  @CsvSource({
    "sftp://u:hunter2@nas/pg, password",
    "s3://id:a/hunter2@host/b, password",
    "smb://nas/pg, mount",
    "s3://bucket, to",
    "/mnt/../etc, to",
    "/mnt/$(x), to",
    "sftp://-oX@nas/pg, to",
    "u@nas:99999/pg, to"
  })
  void whatIsNoPlace(String to, String why) {
    assertThatThrownBy(() -> spec("{\"to\": \"%s\"}".formatted(to)))
        .isInstanceOfSatisfying(
            InvalidSpecException.class,
            e ->
                assertThat(e.problems().toString())
                    .contains("spec.backup." + why)
                    .doesNotContain("hunter2"));
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          place,   untried, none,               backups.untried
          place,   ailing,  7|1|on|,            Missing
          place,   empty,   7|400|on|,          Satisfied
          place,   empty,   7|450|on|,          backups.small
          program, empty,   none,               backups.version.sftp
          recover, holds,   7|1|on|,            Satisfied
          recover, holds,   8|1|on|,            subject=pgha:database
          recover, holds,   none,               subject=pgha:database
          archive, empty,   7|1|on|/bin/true,   Missing
          archive, empty,   7|1|on|cp %p /mine, subject=alice:archive_command
          archive, ailing,  7|1|on|/usr/local/sbin/futago-backup, Satisfied
          restart, empty,   7|1|on|,            Satisfied
          restart, empty,   7|1|off|,           backups.restart
          """)
  void states(String step, String repository, String database, String state) throws Exception {
    assertThat(state(step, repository, database).toString()).contains(state);
  }

  @ParameterizedTest
  @ValueSource(strings = {"recover", "archive", "restart"})
  void aDatabaseThatDoesNotTellStopsTheRun(String step) {
    assertThatThrownBy(() -> state(step, "holds", "")).isInstanceOf(UnansweredProbeException.class);
  }

  @ParameterizedTest
  @CsvSource({
    "s3://id@store.example/my.bucket, 57, bucket",
    "s3://id@store.example/my.bucket, 58,",
    "s3://id@192.0.2.1:9000/pg, 52, address",
    "s3://id@192.0.2.1:9000/pg, 53,",
    "pgbackrest://root@vault/pg, 59, root",
    "pgbackrest://root@vault/pg, 58,",
    "sftp://u1@u1.your-storagebox.de:23/pg, 50, storage-box",
    "/mnt/nas, 37, old"
  })
  void whatSomeVersionsOfPgbackrestRefuse(String to, int minorVersion, String problem) {
    assertThat(VersionLimits.problem(BackupRepository.parse(to).orElseThrow(), minorVersion))
        .isEqualTo(Optional.ofNullable(problem));
  }

  @ParameterizedTest
  @CsvSource({"unavailable, backups.epel", "available, Missing", "unknown, Missing"})
  void enterpriseLinuxNeedsEpel(String libssh2, String state) throws Exception {
    ClusterSpec spec = spec(SFTP);
    var input =
        new PlanInput(
            spec,
            spec.firstNode(),
            Platforms.planned(PlatformName.EL_COROSYNC, spec),
            PlanInput.Secrets.fresh(Secret.password()));
    var facts =
        new Facts(
            "alice",
            Map.of(
                "libssh2", new Facts.Answer(0, libssh2),
                "pgbackrest-version", new Facts.Answer(0, "absent")));

    assertThat(
            new BackupSetupSteps(input, BackupInput.unchecked(spec))
                .pgbackrest()
                .check(spec.firstNode(), facts, Map.of())
                .toString())
        .contains(state);
  }

  @Test
  void theKeyComesBackFromPaper() {
    Secret key = BackupKey.generate();
    String copied =
        BackupKey.formatForDisplay(key)
            .toLowerCase(Locale.ROOT)
            .replace('0', 'o')
            .replace('1', 'l')
            .replace('-', '　');
    assertThat(BackupKey.read(Secret.of(copied))).contains(key);
    assertThat(BackupKey.read(Secret.of("short"))).isEmpty();
  }

  private static StepState state(String id, String repository, String database) throws Exception {
    ClusterSpec spec = spec(SFTP);
    RepositoryCheck trial =
        switch (repository) {
          case "empty" -> new RepositoryCheck.Empty(Optional.of(1000L));
          case "holds" -> new RepositoryCheck.HasBackups("7", "15");
          case "ailing" ->
              new RepositoryCheck.FailedInUse(Map.of("alice", Message.of("backups.cause.away")));
          default -> BackupInput.unchecked(spec).repositoryCheck();
        };
    var input =
        new PlanInput(
            spec,
            spec.firstNode(),
            Platforms.planned(PlatformName.DEBIAN_COROSYNC, spec),
            PlanInput.Secrets.fresh(Secret.password()));
    Function<String, Facts> facts =
        said ->
            new Facts(
                "node",
                Map.of(
                    "archiving",
                    new Facts.Answer(0, said),
                    "backups",
                    new Facts.Answer(0, "end"),
                    "pgbackrest-version",
                    new Facts.Answer(0, "absent 2.45")));
    return new BackupSteps(
            input, new BackupInput(BackupSecrets.NONE, Map.of(), trial, RestorePoint.LAST))
        .inOrder().stream()
            .filter(step -> step.id().value().equals("backup." + id))
            .findFirst()
            .orElseThrow()
            .check(
                spec.firstNode(),
                facts.apply(database),
                Map.of("alice", facts.apply(database), "bob", facts.apply("none")));
  }
}
