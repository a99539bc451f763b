package futago.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import futago.text.Message;
import futago.text.Texts;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests values in the formats that users copy from other tools.
class CommonSpellingsTest {
  private static String spec(String networkInterface, String more) {
    return """
    {"name": "pgha", "virtualIp": {"address": "10.0.0.9"}, "drbd": {"disk": {"device": "/dev/vdb"}},
     "nodes": [{"name": "a", "address": "10.0.0.1", "interface": "%1$s"},
               {"name": "b", "address": "10.0.0.2", "interface": "%1$s"}],
     "postgresql": {"version": "17"}%2$s}
    """
        .formatted(networkInterface, more);
  }

  private static List<Problem> problemsOf(String text) {
    return catchThrowableOfType(InvalidSpecException.class, () -> SpecReader.parse(text))
        .problems();
  }

  private static String english(Problem problem) {
    return Texts.in(Locale.ENGLISH).format(problem.message());
  }

  @ParameterizedTest
  @CsvSource({"bond0.30@bond0, bond0.30", "eth0@if12, eth0", "eth0@if12:, eth0", "ens3:, ens3"})
  void anInterfaceAsIpShowsIt(String typed, String meant) throws Exception {
    assertThat(SpecReader.parse(spec(typed, "")).firstNode().interfaceName()).isEqualTo(meant);
  }

  @ParameterizedTest
  @CsvSource({
    "sftp:backup@nas:/srv/pg, sftp://backup@nas/srv/pg",
    "sftp://backup@nas:2222//srv/pg, sftp://backup@nas:2222/srv/pg",
    "local:/mnt/nas/pg, /mnt/nas/pg"
  })
  void aRepositoryAsResticWritesIt(String typed, String meant) throws Exception {
    ClusterSpec spec = SpecReader.parse(spec("eth0", ", \"backup\": {\"to\": \"" + typed + "\"}"));

    assertThat(spec.backup().map(BackupSpec::repository)).isEqualTo(BackupRepository.parse(meant));
  }

  @ParameterizedTest
  @CsvSource({
    "pg.s3.eu-west-1.amazonaws.com/a/b, s3.eu-west-1.amazonaws.com, /pg/a/b",
    "pg.s3.eu-west-1.amazonaws.com, s3.eu-west-1.amazonaws.com, /pg",
    "PG.s3.amazonaws.com:443/, s3.amazonaws.com, /pg",
    "pg.s3-us-gov-west-1.amazonaws.com/A, s3-us-gov-west-1.amazonaws.com, /pg/A",
    "my.s3.pg.s3.dualstack.us-east-1.amazonaws.com, s3.dualstack.us-east-1.amazonaws.com,"
        + " /my.s3.pg",
    "pg.s3.cn-north-1.amazonaws.com.cn/a, s3.cn-north-1.amazonaws.com.cn, /pg/a",
    "pg.s3.ap-northeast-1.wasabisys.com/a, s3.ap-northeast-1.wasabisys.com, /pg/a",
    "pg.s3.us-west-004.backblazeb2.com/a, s3.us-west-004.backblazeb2.com, /pg/a",
    "pg.s3.fr-par.scw.cloud/a, s3.fr-par.scw.cloud, /pg/a",
    // These host names contain no bucket.
    "s3.eu-west-1.amazonaws.com/pg/a, s3.eu-west-1.amazonaws.com, /pg/a",
    "s3.dualstack.eu-west-1.amazonaws.com/pg, s3.dualstack.eu-west-1.amazonaws.com, /pg",
    "minio.s3.example.com/pg, minio.s3.example.com, /pg",
    "a.s3.amazonaws.com.example.com/pg, a.s3.amazonaws.com.example.com, /pg",
    "bucket.vpce-1.s3.us-east-1.vpce.amazonaws.com/pg,"
        + " bucket.vpce-1.s3.us-east-1.vpce.amazonaws.com, /pg"
  })
  void aBucketIsReadFromTheHostNameOfAKnownProvider(String typed, String host, String path)
      throws Exception {
    ClusterSpec spec =
        SpecReader.parse(spec("eth0", ", \"backup\": {\"to\": \"s3://KEY@" + typed + "\"}"));

    assertThat(spec.backup().orElseThrow().repository())
        .isEqualTo(new BackupRepository(BackupRepository.Kind.S3, "KEY", host, 443, path));
  }

  @ParameterizedTest
  @CsvSource({
    "sftp:backup@nas:relative, sftp://USER@HOST",
    "s3:s3.amazonaws.com/bucket, s3://KEY-ID@HOST",
    "sftp:backup:canary@nas:/pg, password",
    "s3://KEY:canary@pg.s3.amazonaws.com/a, password",
    "sftp://backup:canary@nas/pg, password"
  })
  void aRefusedRepositoryIsToldItsCause(String typed, String cause) {
    Problem problem =
        problemsOf(spec("eth0", ", \"backup\": {\"to\": \"" + typed + "\"}")).getFirst();

    assertThat(english(problem)).contains(cause).doesNotContain("canary");
  }

  @ParameterizedTest
  @CsvSource({
    "smtp://mail:465, smtps://mail:465",
    "smtps://mail:587, smtp://mail:587",
    "smtps://mail:2465/, smtps://mail:2465",
    "smtps://mail, smtps://mail",
    "mail, smtp://mail"
  })
  void thePortOfAMailServerDecidesItsScheme(String typed, String meant) throws Exception {
    String alerts =
        ", \"alerts\": {\"mail\": \"a@example.com\", \"user\": \"a\", \"by\": \"" + typed + "\"}";

    AlertChannel way = SpecReader.parse(spec("eth0", alerts)).alerts().channels().getFirst();

    assertThat(way.mail().orElseThrow().by()).isEqualTo(meant);
  }

  @ParameterizedTest
  @ValueSource(strings = {"CORP\\admin", "C:\\Users\\me", "C:\\users", "CORP\\taro"})
  void aSingleBackslashIsNamedAsTheCause(String typed) {
    assertThat(english(problemsOf(spec(typed, "")).getFirst())).contains("single backslash");
  }

  @Test
  void thePlaceOfASyntaxErrorIsTranslated() {
    Problem problem = problemsOf("{\n  \"nodes\" [").getFirst();

    assertThat(Texts.in(Locale.JAPANESE).format(problem.location())).isEqualTo("(2 行目、11 文字目)");
  }

  @Test
  void defaultClientsFollowACorrectedVirtualIp() throws Exception {
    ClusterSpec mistyped = SpecReader.parse(spec("eth0", "").replace("10.0.0.9", "10.1.0.9"));

    String saved = SpecWriter.writeForEditing(mistyped);
    ClusterSpec corrected = SpecReader.parse(saved.replace("10.1.0.9", "10.0.0.9"));

    assertThat(corrected.postgresql().clients()).containsExactly("10.0.0.0/24");
    assertThat(Advice.aboutClients(corrected)).isEmpty();
  }

  @Test
  void clientsOutsideTheVirtualIpsNetworkGetAWarning() throws Exception {
    String text = spec("eth0", "").replace("\"17\"", "\"17\", \"clients\": \"10.1.0.0/24\"");

    assertThat(Advice.aboutClients(SpecReader.parse(text)))
        .contains(Message.of("spec.advice.clients", "10.0.0.0/24", "10.1.0.0/24"));
  }
}
