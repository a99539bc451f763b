package futago.endtoend;

import futago.command.Run;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/// pg_auto_failover with its default settings. Its monitor runs on the switch.
final class AutoFailover implements Contender {
  private static final String DATA = "/var/lib/postgresql/node";
  private static final String MONITOR = "/mnt/switch/monitor";

  private final TwoHosts hosts;

  AutoFailover(TwoHosts hosts) {
    this.hosts = hosts;
  }

  @Override
  public void build() throws Exception {
    hosts.network().sh(autoctl("create monitor --hostname switch --auth trust --no-ssl", MONITOR));
    serve(hosts.network(), MONITOR);
    TimeUnit.SECONDS.sleep(3);
    for (String host : hosts.on()) {
      String create =
          "create postgres --hostname %s --auth trust --no-ssl --monitor postgres://autoctl_node@switch:5432/pg_auto_failover"
              .formatted(host);
      hosts.host(host).sh(autoctl(create, DATA));
      // The second host clones the data directory, including this entry.
      hosts
          .host(host)
          .sh(
              "cd %s 2>/dev/null || exit 0; echo 'host all all 192.168.137.0/24 trust' >>pg_hba.conf"
                  .formatted(DATA));
      serve(hosts.host(host), DATA);
      TimeUnit.SECONDS.sleep(4);
    }
  }

  /// Builds a `pg_autoctl` command. `HOME` is set so that its configuration is stored next to the
  /// data directory.
  private static String autoctl(String command, String data) {
    return "runuser -u postgres -- env PATH=/usr/lib/postgresql/15/bin:/usr/bin:/bin HOME=%s pg_autoctl %s --pgdata %s"
        .formatted(Path.of(data).getParent(), command, data);
  }

  private static void serve(KernelNode node, String data) throws Exception {
    node.sh("setsid " + autoctl("run", data) + " </dev/null >/dev/null 2>&1 &");
  }

  @Override
  public void boot(String host) throws Exception {
    serve(hosts.host(host), DATA);
  }

  private String state() throws Exception {
    return hosts.network().run(Run.script(autoctl("show state", MONITOR))).output();
  }

  @Override
  public boolean isHealthy() throws Exception {
    String state = state();
    return state.matches("(?s).*\\| +primary +\\| +primary.*")
        && state.matches("(?s).*\\| +secondary +\\| +secondary.*");
  }

  @Override
  public String evidence() throws Exception {
    return state();
  }

  @Override
  public String active() throws Exception {
    String state = state();
    return hosts.on().stream()
        .filter(host ->
            state
                .lines()
                .anyMatch(line -> line.contains("read-write") && line.contains(host + ":")))
        .findFirst()
        .orElseThrow(() -> new AssertionError(state));
  }

  @Override
  public void switchOver() throws Exception {
    hosts.network().sh(autoctl("perform switchover", MONITOR));
  }

  @Override
  public String address() {
    return String.join(",", TwoHosts.ADDRESSES.values());
  }

  @Override
  public String dataDirectory() {
    return DATA;
  }
}
