package futago.endtoend;

import static futago.endtoend.LabCluster.await;

import futago.command.Content;
import futago.command.Run;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Patroni with its default settings except `synchronous_mode`, without which acknowledged rows can
/// be lost. etcd runs on both hosts and on the switch.
final class Patroni implements Contender {
  private static final String MEMBERS =
      "alice=http://192.168.137.101:2380,bob=http://192.168.137.102:2380,switch=http://192.168.137.1:2380";

  private static final String ETCD =
      """
      setsid etcd --name "$1" --data-dir "$3/etcd" --initial-cluster "$4" --initial-cluster-state "$5" \
        --initial-advertise-peer-urls "http://$2:2380" --listen-peer-urls "http://$2:2380" \
        --advertise-client-urls "http://$2:2379" --listen-client-urls "http://$2:2379" \
        </dev/null >/dev/null 2>&1 &
      """;

  private final TwoHosts hosts;

  private final String timeouts;

  Patroni(TwoHosts hosts) {
    this(hosts, "ttl: 30, loop_wait: 10, retry_timeout: 10");
  }

  private Patroni(TwoHosts hosts, String timeouts) {
    this.hosts = hosts;
    this.timeouts = timeouts;
  }

  /// Uses the minimum values of Patroni's manual, which its current versions enforce.
  static Patroni withShortestTimeouts(TwoHosts hosts) {
    return new Patroni(hosts, "ttl: 20, loop_wait: 1, retry_timeout: 3");
  }

  @Override
  public void build() throws Exception {
    etcd("switch", "new");
    for (String host : hosts.on()) {
      String settings =
          TwoHosts.script("patroni.yml")
              .replace("{{name}}", host)
              .replace("{{timeouts}}", timeouts)
              .replace("{{address}}", TwoHosts.ADDRESSES.get(host));
      hosts
          .host(host)
          .run(Run.script("cat >/etc/patroni.yml").withInput(new Content.Text(settings)));
      etcd(host, "new");
    }
    for (String host : hosts.on()) {
      patroni(host);
      // The first host initializes the database, and the second clones it.
      await(host + " has it", Duration.ofMinutes(2), () -> state().contains(host));
      TimeUnit.SECONDS.sleep(5);
    }
  }

  private void etcd(String name, String state) throws Exception {
    KernelNode node = name.equals("switch") ? hosts.network() : hosts.host(name);
    String address = TwoHosts.ADDRESSES.getOrDefault(name, "192.168.137.1");
    String kept = name.equals("switch") ? "/mnt/switch" : "/var/lib";
    node.run(Run.script(ETCD, name, address, kept, MEMBERS, state));
  }

  private void patroni(String host) throws Exception {
    hosts
        .host(host)
        .sh(
            "setsid runuser -u postgres -- patroni /etc/patroni.yml </dev/null"
                + " >/run/postgresql/patroni.log 2>&1 &");
  }

  @Override
  public void boot(String host) throws Exception {
    etcd(host, "existing");
    patroni(host);
  }

  private String state() throws Exception {
    return patronictl("list").output();
  }

  private KernelNode.Result patronictl(String... command) throws Exception {
    String words = String.join(" ", command);
    return hosts
        .host(hosts.on().getFirst())
        .run(Run.script("timeout 30 patronictl -c /etc/patroni.yml " + words));
  }

  @Override
  public boolean isHealthy() throws Exception {
    String state = state();
    return state.matches("(?s).*Leader +\\| running .*")
        && state.matches("(?s).*Sync Standby +\\| (running|streaming) .*");
  }

  @Override
  public String evidence() throws Exception {
    return state();
  }

  @Override
  public String active() throws Exception {
    return column(state(), "Leader");
  }

  /// Returns the first column of the first row that contains the word.
  static String column(String table, String word) {
    return table
        .lines()
        .filter(line -> line.contains(word))
        .map(line -> List.of(line.split("\\|", -1)).get(1).strip())
        .findFirst()
        .orElseThrow(() -> new AssertionError(table));
  }

  @Override
  public void switchOver() throws Exception {
    patronictl("switchover", "--force");
  }

  @Override
  public String address() {
    return String.join(",", TwoHosts.ADDRESSES.values());
  }

  @Override
  public String dataDirectory() {
    return "/var/lib/postgresql/patroni";
  }
}
