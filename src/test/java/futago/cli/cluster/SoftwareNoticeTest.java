package futago.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cli.TestCli;
import futago.cluster.reading.CapturedNode;
import futago.cluster.reading.Captures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// What `status` says about software that might keep a node from joining later.
class SoftwareNoticeTest {
  private static final String VERSION =
      "Pacemaker %s\nWritten by Andrew Beekhof and the Pacemaker project contributors\n";

  private final CapturedNode alice = new CapturedNode("alice", Captures.DEBIAN_12, "healthy");
  private final CapturedNode bob = new CapturedNode("bob", Captures.DEBIAN_12, "healthy");

  private TestCli cli;
  private String spec;

  @BeforeEach
  void connect(@TempDir Path home) throws IOException {
    cli = new TestCli(home);
    cli.connector = (node, _, _) -> node.name().equals("alice") ? alice : bob;
    spec = cli.example("--platform", "debian-corosync");
  }

  private String status() {
    return cli.run("status", spec).out();
  }

  @Test
  void anUpdateIsAdvisedUntilBothNodesHaveTheSamePacemaker() {
    alice.says("software", VERSION.formatted("2.1.7-5.el9_4"));
    assertThat(status()).as("bob's version is unknown").doesNotContain("has Pacemaker");

    bob.says("software", VERSION.formatted("2.1.9-1.el9"));
    assertThat(status())
        .contains("alice has Pacemaker 2.1.7, but bob has Pacemaker 2.1.9", "futago update");

    alice.says("software", VERSION.formatted("2.1.9-1.el9"));
    assertThat(status()).doesNotContain("has Pacemaker");
  }

  @Test
  void aLocaleIsReportedOnceUntilTheSpecListsIt() throws IOException {
    alice.says(
        "software",
        "locale|C.UTF-8|postgres\nlocale|ja_JP.utf8|shop\nlocale|ja_JP.UTF-8|lc_time\n");
    assertThat(status()).containsOnlyOnce("needs the locale").contains("ja_JP.utf8 (shop)");

    ObjectNode json = (ObjectNode) JsonMapper.shared().readTree(Path.of(spec));
    json.withObject("/postgresql").putArray("locale").add("C.UTF-8").add("ja_JP.UTF-8");
    Files.writeString(Path.of(spec), json.toString());
    assertThat(status()).contains("alice").doesNotContain("needs the locale");
  }
}
