package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.model.Finding;
import futago.command.Content;
import futago.command.Run;
import futago.operation.action.ReadinessCheck;
import futago.spec.ExampleSpec;
import futago.spec.PlatformName;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A [Futago] cluster with `futago-health` and an application, whose owner carries out
/// [HarmlessAction]s.
final class AdministeredCluster implements AutoCloseable {
  private static final String PROGRAMS = "/usr/lib/postgresql/15/bin";

  private final TwoHosts hosts;
  private final Futago futago;

  AdministeredCluster() throws Exception {
    hosts = new TwoHosts();
    futago = new Futago(hosts, ExampleSpec.template(PlatformName.DEBIAN_COROSYNC));
    try {
      futago.build();
      futago.awaitHealthy();
      futago.sql("CREATE ROLE app LOGIN PASSWORD 'app'");
      futago.sql("CREATE DATABASE app OWNER app");
      asClient("CREATE TABLE written (at timestamptz)");
      asClient("CREATE UNLOGGED TABLE cache (id int)");
      futago.startHealthService();
    } catch (Exception | AssertionError e) {
      hosts.close();
      throw e;
    }
  }

  Futago futago() {
    return futago;
  }

  KernelNode activeHost() throws Exception {
    return hosts.host(futago.active());
  }

  /// Carries out an action on both hosts, the standby first.
  ///
  /// @param verb `do` or `undo`
  /// @param active the host that was active when the action began
  void owner(String verb, String action, String active) throws Exception {
    for (String host : List.of(TwoHosts.peerOf(active), active)) {
      Run run =
          Run.asRoot("bash", "-s", verb, action, Boolean.toString(host.equals(active)))
              .withInput(new Content.Text(TwoHosts.script("harmless-actions.sh")));
      KernelNode.Result result = hosts.host(host).run(run);
      assertThat(result.status()).as("%s %s: %s", verb, action, result.output()).isZero();
    }
  }

  /// Runs a statement through the virtual IP, from another machine.
  String asClient(String statement) throws Exception {
    KernelNode.Result result = tryAsClient(statement);
    assertThat(result.status()).as(result.output()).isZero();
    return result.answer().strip();
  }

  boolean clientCanWrite() throws Exception {
    return tryAsClient("INSERT INTO written VALUES (now())").status() == 0;
  }

  /// Empty if the client gets no answer.
  Optional<String> serverStartTime() throws Exception {
    return Optional.of(tryAsClient("SELECT extract(epoch FROM pg_postmaster_start_time())"))
        .filter(result -> result.status() == 0)
        .map(KernelNode.Result::answer);
  }

  private KernelNode.Result tryAsClient(String statement) throws Exception {
    String target =
        "host=%s user=app dbname=app password=app connect_timeout=5".formatted(futago.address());
    return hosts.network().run(Run.asRoot(PROGRAMS + "/psql", "-XAtq", target, "-c", statement));
  }

  /// The current results and warnings of both hosts' services.
  String reports() throws Exception {
    return onBoth("cat /run/futago-health/{status,*.warnings} /run/futago-guard/status");
  }

  /// The recorded results of the client checks since [#forgetHistory].
  String history() throws Exception {
    return onBoth("cat /run/futago-health/history");
  }

  void forgetHistory() throws Exception {
    onBoth(": >/run/futago-health/history");
  }

  private String onBoth(String script) throws Exception {
    var output = new StringBuilder();
    for (String host : hosts.on()) {
      output.append(hosts.host(host).run(Run.asRoot("bash", "-c", script)).answer());
    }
    return output.toString();
  }

  /// Waits until both hosts' checks succeed without a warning.
  void awaitAllClear() throws Exception {
    futago.awaitHealthy();
    awaitReport("(?s)^(?!.*warning\t)(.*state ok .*network reachable){2}");
  }

  void awaitReport(String pattern) throws Exception {
    var wanted = Pattern.compile(pattern);
    try {
      futago.awaitCondition(
          pattern,
          () -> {
            // The application keeps connecting meanwhile.
            clientCanWrite();
            return wanted.matcher(reports()).find();
          });
    } catch (AssertionError e) {
      throw new AssertionError(reports(), e);
    }
  }

  /// Why `futago switchover` would be refused.
  Optional<Finding> obstacle() throws Exception {
    String active = futago.active();
    return new ReadinessCheck(futago.context(), PROGRAMS, active, TwoHosts.peerOf(active))
        .obstacle();
  }

  /// Whether Pacemaker has recorded no failure.
  boolean hasNoFailure() throws Exception {
    String status = activeHost().sh("crm_mon -1 -f");
    return Stream.of("fail-count", "Failed").noneMatch(status::contains);
  }

  @Override
  public void close() throws IOException {
    hosts.close();
  }
}
