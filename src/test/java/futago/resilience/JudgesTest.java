package futago.resilience;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import futago.command.Action;
import futago.command.OnlyIf;
import futago.command.Secret;
import futago.command.WriteFile;
import futago.engine.Plan;
import futago.engine.Step;
import futago.engine.StepId;
import futago.operation.build.Plans;
import futago.operation.build.PostgresPassword;
import futago.platform.Platforms;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.spec.PlatformName;
import futago.stage.PlanInput;
import java.io.StringReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.w3c.dom.Document;
import org.xml.sax.InputSource;
import tools.jackson.databind.node.ObjectNode;

/// Passes unusual but valid `cluster.json` values and passwords to the real DRBD, Corosync, crmsh
/// and PostgreSQL. Each program must accept them and return them unchanged. The programs run in a
/// Debian chroot; see {@link JudgeRoot}.
@Tag("judges")
@Timeout(300)
class JudgesTest {
  private static final List<String> PASSWORDS =
      List.of(
          "lab canary Pa55 'word\" $HOME",
          "'; DROP ROLE postgres; --",
          "\\'\\\"$(touch /tmp/MARKER)`touch /tmp/MARKER`",
          " begins and ends with a blank ",
          "\ttab\t",
          "双子のパスワード",
          "pa\u00adss\u200bword\u202e",
          "\u2168 \uff19 \u00aa \u212b",
          "md5" + "0".repeat(31) + "g",
          "%s%n\\n\\x41",
          "x".repeat(99));

  private final JudgeRoot root = JudgeRoot.given();

  private static PlanInput input(ClusterSpec spec, String password) {
    return new PlanInput(
        spec,
        spec.firstNode(),
        Platforms.planned(PlatformName.DEBIAN_COROSYNC, spec),
        PlanInput.Secrets.fresh(Secret.of(password)));
  }

  private static Plan plan(ClusterSpec spec, String password) {
    return Plans.installation(input(spec, password));
  }

  private static List<Action> actions(Plan plan, String step) {
    Step found =
        plan.steps().stream()
            .filter(each -> each.id().equals(StepId.of(step)))
            .findFirst()
            .orElseThrow();
    return found.actions(plan.spec().firstNode());
  }

  /// Writes the files of a step, and returns the last one.
  private WriteFile write(Plan plan, String step) throws Exception {
    List<WriteFile> files =
        actions(plan, step).stream()
            .filter(WriteFile.class::isInstance)
            .map(WriteFile.class::cast)
            .toList();
    for (WriteFile file : files) {
      root.on(plan.spec().firstNode()).perform(file);
    }
    return files.getLast();
  }

  @Test
  void drbdReadsItsResourceBack() throws Exception {
    for (ClusterSpec spec : StrangeSpecs.all()) {
      write(plan(spec, "x"), "drbd.handlers");
      WriteFile file = write(plan(spec, "x"), "drbd.resource");

      JudgeRoot.Verdict said =
          root.on(spec.firstNode())
              .run(
                  List.of("drbdadm", "-c", file.path(), "dump", "--", spec.drbd().resource()),
                  Map.of("__DRBD_NODE__", "renamed.example"),
                  new byte[0]);

      assertThat(said.status()).as(spec + said.out() + said.error()).isZero();
      String plain = said.out().replace("\"", "").replace("_this_host ", "");
      assertThat(plain).contains("resource " + spec.drbd().resource() + " {");
      for (NodeSpec node : spec.nodes()) {
        assertThat(plain)
            .contains("on " + node.name() + " {")
            .containsPattern(
                "address\\s+ipv4 \\Q" + node.address() + ":" + spec.drbd().port() + "\\E;");
      }
      assertThat(plain)
          .containsPattern("disk\\s+\\Q" + device(spec) + "\\E;")
          .containsPattern("device\\s+\\Q" + spec.drbd().device() + "\\E");
      Files.delete(root.file(file.path()));
    }
  }

  private static String device(ClusterSpec spec) {
    return ((futago.spec.DiskSpec.Device) spec.diskOf(spec.firstNode())).device();
  }

  @Test
  void corosyncTakesItsConfiguration() throws Exception {
    for (ClusterSpec spec : StrangeSpecs.all()) {
      write(plan(spec, "x"), "messaging.corosync");
      write(plan(spec, "x"), "messaging.key");
      JudgeRoot.Verdict said = root.on(spec.firstNode()).run("corosync", "-t");
      assertThat(said.status()).as(spec + said.out() + said.error()).isZero();
    }
  }

  @Test
  void pacemakersShellReadsTheConfigurationBack() throws Exception {
    List<ClusterSpec> specs = StrangeSpecs.all();
    // Test every third spec, because crmsh takes seconds for each.
    for (int i = 0; i < specs.size(); i += 3) {
      ClusterSpec spec = specs.get(i);
      WriteFile file = write(plan(spec, "x"), "pacemaker.configuration");
      root.run("sh", "-c", "cibadmin --empty >/tmp/cib.xml");
      var cib = Map.of("CIB_file", "/tmp/cib.xml");

      JudgeRoot.Verdict loaded =
          root.run(
              List.of("crm", "-F", "configure", "load", "update", file.path()), cib, new byte[0]);

      assertThat(loaded.status()).as(spec + loaded.out() + loaded.error()).isZero();
      String xml = Files.readString(root.file("/tmp/cib.xml"));
      assertThat(value(xml, "drbd", "drbd_resource")).isEqualTo(spec.drbd().resource());
      assertThat(value(xml, "filesystem", "device")).isEqualTo(spec.drbd().device());
      assertThat(value(xml, "filesystem", "directory")).isEqualTo(spec.drbd().mount());
      assertThat(value(xml, "ipaddr", "ip")).isEqualTo(spec.virtualIp().address());
      assertThat(value(xml, "ipaddr", "nic"))
          .isEqualTo(input(spec, "x").virtualIpInterface().orElse(""));
      assertThat(value(xml, "pgsql", "pgdata")).isEqualTo(spec.drbd().mount() + "/data");
    }
  }

  private static String value(String xml, String primitive, String name) throws Exception {
    Document document =
        DocumentBuilderFactory.newInstance()
            .newDocumentBuilder()
            .parse(new InputSource(new StringReader(xml)));
    return XPathFactory.newInstance()
        .newXPath()
        .evaluate(
            "//primitive[@id='%s']/instance_attributes/nvpair[@name='%s']/@value"
                .formatted(primitive, name),
            document);
  }

  @Test
  void postgresqlTakesEveryPasswordAsItIs() throws Exception {
    int port;
    try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = socket.getLocalPort();
    }
    // systemd-tmpfiles would normally create this directory.
    root.run("install", "-d", "-o", "postgres", "-g", "postgres", "/run/postgresql");
    for (String password : PASSWORDS) {
      System.out.println("password: " + password);
      assertThat(PostgresPassword.validate(Secret.of(password))).isEmpty();
      ObjectNode json = StrangeSpecs.talk();
      ((ObjectNode) json.get("postgresql")).put("port", port);
      Plan plan = plan(StrangeSpecs.parse(json), password);
      String data = plan.spec().drbd().mount() + "/data";
      root.run("sh", "-c", "rm -rf \"$1\"; mkdir -p \"$1\"", "sh", data);
      for (String step :
          List.of("postgresql.initdb", "postgresql.settings", "postgresql.clients")) {
        perform(plan, step);
      }
      OnlyIf stopped = (OnlyIf) actions(plan, "postgresql.start").getFirst();
      root.perform(stopped.then().getLast());
      try {
        assertThat(databaseSays(port, password)).as(password).isEqualTo("postgres 1");
      } finally {
        root.run(
            "su",
            "-",
            "postgres",
            "-c",
            "/usr/lib/postgresql/15/bin/pg_ctl stop -m immediate -D " + data);
      }
      assertThat(root.file("/tmp/MARKER")).doesNotExist();
    }
  }

  @Test
  void anEmptyPasswordCreatesNoDatabase() throws Exception {
    Plan plan = plan(StrangeSpecs.parse(StrangeSpecs.talk()), "");
    String data = plan.spec().drbd().mount() + "/data";
    root.run("sh", "-c", "rm -rf \"$1\"; mkdir -p \"$1\"", "sh", data);

    assertThatThrownBy(() -> perform(plan, "postgresql.initdb"))
        .hasMessageContaining("\nthe database needs a password");
    assertThat(root.file(data)).isEmptyDirectory();
  }

  /// Performs the unconditional actions of a step.
  private void perform(Plan plan, String step) throws Exception {
    for (Action action : actions(plan, step)) {
      if (!(action instanceof OnlyIf)) {
        root.perform(action);
      }
    }
  }

  /// Logs in over the network, as a client does.
  private static String databaseSays(int port, String password) throws Exception {
    var login = new Properties();
    login.setProperty("user", "postgres");
    login.setProperty("password", password);
    String url = "jdbc:postgresql://127.0.0.1:%d/postgres".formatted(port);
    try (Connection connection = DriverManager.getConnection(url, login);
        Statement statement = connection.createStatement();
        ResultSet row =
            statement.executeQuery(
                "SELECT current_user || ' ' || count(*) FROM pg_roles WHERE rolsuper")) {
      assertThat(row.next()).isTrue();
      return row.getString(1);
    }
  }
}
