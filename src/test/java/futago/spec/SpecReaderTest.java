package futago.spec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import futago.text.Texts;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests reading valid specs and reporting unreadable files.
class SpecReaderTest {
  @TempDir private Path directory;

  @Test
  void readsTheTalksCluster() throws Exception {
    ClusterSpec spec = SpecReader.read(resource("talk.json"));

    assertThat(spec).isEqualTo(ExampleSpec.of(Optional.empty()));
    assertThat(spec.firstNode().ssh().identity()).contains("~/.ssh/id_ed25519");
    assertThat(spec.drbd().minor()).isZero();
    assertThat(spec.diskOf(spec.secondNode())).isEqualTo(new DiskSpec.Device("/dev/sdb1"));
  }

  @Test
  void fillsInTheDefaults() throws Exception {
    ClusterSpec spec = SpecReader.read(resource("least.json"));

    assertThat(spec.secondNode().ssh())
        .isEqualTo(
            new SshSpec(
                "10.0.4.2",
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                false));
    assertThat(spec.virtualIp()).isEqualTo(new VirtualIp("10.0.4.10", 24));
    assertThat(spec.drbd())
        .isEqualTo(
            new DrbdSpec(
                "pgsql",
                "/dev/drbd0",
                7788,
                "/mnt/pgsql-data",
                new DiskSpec.Device("/dev/vdb"),
                Optional.empty(),
                TunnelUse.NEVER));
    assertThat(spec.postgresql()).isEqualTo(new PostgresqlSpec("15", 5432, List.of("10.0.4.0/24")));
    assertThat(spec.pacemaker().fencing()).isEqualTo(PacemakerSpec.Fencing.NONE);
    assertThat(spec.platform()).isEmpty();
  }

  @Test
  void takesADiskOfEachNodeInsteadOfACommonOne() throws Exception {
    String text =
        least()
            .replace("\"drbd\": {\"disk\": {\"device\": \"/dev/vdb\"}},", "")
            .replaceFirst("\"ens3\"", "\"ens3\", \"disk\": {\"device\": \"/dev/vdc\"}")
            .replaceFirst(
                "\"ens3\"}",
                "\"ens3\", \"disk\": {\"image\": \"/srv/images/a.img\", \"sizeMiB\": 256}}");

    ClusterSpec spec = SpecReader.parse(text);

    assertThat(spec.diskOf(spec.firstNode())).isEqualTo(new DiskSpec.Device("/dev/vdc"));
    assertThat(spec.diskOf(spec.secondNode()))
        .isEqualTo(new DiskSpec.Image("/srv/images/a.img", 256));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "/dev/vdb"            | "/dev/disk/by-id/nvme-eui.0025_part1"
          "/dev/vdb"            | "/dev/disk/by-partlabel/Basic\\\\\\\\x20data"
          "15"                  | "18"
          "15"                  | "13"
          "ens3"                | "bond0.100"
          "pgha"                | "PG-ha_2"
          "alice"               | "pg-1"
          {"address": "10.0.4.10"} | {"address": "10.0.5.10", "prefix": 22}
          "version": "15"       | "version": "15", "clients": "0.0.0.0/0"
          "version": "15"       | "version": "15", "clients": "10.1.2.3/32"
          {"disk":              | {"resyncRate": "1g", "disk":
          {"disk":              | {"resyncRate": "250", "disk":
          {"disk":              | {"mount": "/srv/pg", "port": 650, "device": "/dev/drbd255", "disk":
          {"disk":              | {"resource": "r0.data_1-x", "disk":
          {"disk":              | {"mount": "/srv/c++/pg+a@1,b:c=~e", "disk":
          "name": "pgha"        | "name": "pgha", "platform": "debian-corosync"
          "interface": "ens3"}, | "interface": "ens3", "ssh": {"host": "alias_1", "jump": "me@gate:2222,inner"}},
          "interface": "ens3"}, | "interface": "ens3", "ssh": {"host": "10.0.4.2", "port": 2222, "sudo": true}},
          "interface": "ens3"}, | "interface": "ens3", "ssh": {"host": "本番+db"}},
          """)
  void takes(String from, String to) throws Exception {
    assertThat(least()).contains(from);

    assertThat(SpecReader.parse(least().replaceFirst(Pattern.quote(from), to)))
        .isNotEqualTo(SpecReader.parse(least()));
  }

  /// Accepts the characters that Japanese input methods, word processors and web pages substitute.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          `{`            | `｛\u3000\u00A0`
          `[`            | `［\uFEFF\u200B`
          `}`            | `｝`
          `,`            | `，`
          `,`            | `、`
          `:`            | `： `
          `"`            | `”`
          `"name"`       | `“name„`
          `"name"`       | `＂ｎａｍｅ＂`
          `"ens3"`       | `"ens3\u3000"`
          `"ens3"`       | `"\u200Eens３”`
          `"alice"`      | `“ａｌｉｃｅ”`
          `10.0.4.1"`    | `１０。０．4.１\u00A0"`
          `"/dev/vdb"`   | `"／dev・vdb"`
          `"10.0.4.10"`  | `"10.0.4.10", "prefix": ２４`
          """)
  void readsAsMeantWhatKeyboardsType(String from, String to) throws Exception {
    assertThat(least()).contains(from);

    assertThat(SpecReader.parse(least().replace(from, to.translateEscapes())))
        .isEqualTo(SpecReader.parse(least()));
  }

  /// Such characters are not normalized in fields where they might be intentional.
  @Test
  void leavesTextsAsTheyAre() throws Exception {
    String text =
        least()
            .replaceFirst(
                "\"ens3\"",
                "\"ens3\", \"ssh\": {\"host\": \"本番ー１\", \"identity\": \"~/a”, b – c\"}")
            .replace("本番ー１", "本番ー1");

    assertThat(SpecReader.parse(text).firstNode().ssh())
        .returns("本番ー1", SshSpec::host)
        .returns(Optional.of("~/a”, b – c"), SshSpec::identity);
  }

  @Test
  void readsAFileWithAByteOrderMark() throws Exception {
    Path file = directory.resolve("cluster.json");
    Files.writeString(file, "\uFEFF" + least());

    assertThat(SpecReader.read(file).name()).isEqualTo("pgha");
  }

  @Test
  void refusesAFileThatIsNotThere() {
    Problem problem = onlyProblemOf(directory.resolve("none.json"));

    assertThat(problem.path()).endsWith("none.json");
    assertThat(english(problem)).contains("does not exist").contains("futago init");
  }

  @Test
  void refusesADirectory() {
    assertThat(english(onlyProblemOf(directory))).contains("this is a directory");
  }

  @Test
  void refusesALargeFile() throws Exception {
    Path file = Files.writeString(directory.resolve("large.json"), " ".repeat((1 << 20) + 1));

    assertThat(english(onlyProblemOf(file))).contains("larger than 1024 KiB");
  }

  @Test
  void refusesAFileThatIsNotText() throws Exception {
    Path file = Files.write(directory.resolve("picture"), new byte[] {'{', 7, 0, 0, 0, '}'});

    assertThat(english(onlyProblemOf(file))).contains("not a text file");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16", "UTF-16LE", "UTF-16BE", "EUC-JP", "Shift_JIS"})
  void readsWhatPeopleSave(String encoding) throws Exception {
    String text =
        SpecWriter.write(ExampleSpec.of(Optional.empty()))
            .replaceFirst("\\{", "{ // 設定")
            .replace("\n}", ",\n} # end")
            .replace("\n", "\r\n");
    Path file =
        Files.write(directory.resolve("cluster.json"), text.getBytes(Charset.forName(encoding)));
    Path marked =
        Files.write(
            directory.resolve("marked"), ("\uFEFF" + text).getBytes(StandardCharsets.UTF_16LE));

    assertThat(SpecReader.read(file)).isEqualTo(ExampleSpec.of(Optional.empty()));
    assertThat(SpecReader.read(marked)).isEqualTo(ExampleSpec.of(Optional.empty()));
  }

  private static Problem onlyProblemOf(Path file) {
    var e = catchThrowableOfType(InvalidSpecException.class, () -> SpecReader.read(file));
    assertThat(e.problems()).hasSize(1);
    return e.problems().getFirst();
  }

  private static String english(Problem problem) {
    return Texts.in(Locale.ENGLISH).format(problem.message());
  }

  private static String least() throws IOException {
    return Files.readString(resource("least.json"), UTF_8);
  }

  private static Path resource(String name) {
    return Path.of("src/test/resources/spec", name);
  }

  @Test
  void readsAndWritesBoth() throws Exception {
    ClusterSpec spec = SpecReader.read(resource("protected.json"));

    assertThat(spec.firstNode().replication()).contains(new ReplicationSpec("10.0.0.1", "eth1"));
    assertThat(spec.secondNode().replicationAddress()).isEqualTo("10.0.0.2");
    assertThat(spec.firstNode().fencing())
        .contains(
            new FencingSpec(
                "fence_ipmilan",
                new TreeMap<>(Map.of("ip", "192.168.137.11", "lanplus", "1", "ipport", "9623")),
                Optional.of("password")));
    assertThat(spec.secondNode().fencing().orElseThrow().secret()).isEmpty();
    assertThat(spec.hasFenceDevices()).isTrue();
    assertThat(SpecReader.parse(SpecWriter.write(spec))).isEqualTo(spec);
  }

  @Test
  void clientsMayHaveANetworkOfTheirOwn() throws Exception {
    ClusterSpec spec = SpecReader.read(resource("own-replication-network.json"));

    assertThat(spec.clientsShareNetwork()).isFalse();
    assertThat(spec.postgresql().clients()).containsExactly("192.168.137.0/24");
    assertThat(SpecReader.read(resource("talk.json")).clientsShareNetwork()).isTrue();
  }

  @Test
  void readsAndWritesTheWitness() throws Exception {
    String talk = Files.readString(resource("talk.json")).strip();
    String open = talk.substring(0, talk.length() - 1);
    ClusterSpec joined = SpecReader.parse(open + ", \"witness\": {\"address\": \"10.0.0.9\"}}");
    ClusterSpec setUp =
        SpecReader.parse(
            open + ", \"witness\": {\"address\": \"10.0.0.9\", \"ssh\": {\"user\": \"root\"}}}");

    assertThat(joined.witness().orElseThrow().host()).isEmpty();
    assertThat(setUp.witness().orElseThrow().host().orElseThrow().ssh().host())
        .isEqualTo("10.0.0.9");
    for (ClusterSpec spec : List.of(joined, setUp)) {
      assertThat(SpecReader.parse(SpecWriter.write(spec))).isEqualTo(spec);
    }
  }
}
