package futago.resilience;

import static org.assertj.core.api.Assertions.assertThat;

import futago.simulator.SimulatedCluster;
import futago.simulator.Simulation;
import futago.spec.NodeSpec;
import futago.spec.PlatformName;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Verifies that `remove` returns `/etc`, services, packages and mounts to their state just after
/// package installation. The exceptions are listed here and in the manual.
@Timeout(240)
class RemovalTest {
  /// The packages and their files, services and accounts.
  private static final String PACKAGES =
      "packages|/etc/(passwd|group)|service"
          + " .*|/usr/.*|/var/lib/(apt|pgsql|postgresql|heartbeat|pacemaker|corosync)(/.*)?"
          + "|/etc/(corosync(/corosync.conf)?|(default|sysconfig)/pacemaker|drbd.conf|drbd.d(/global_common.conf)?"
          + "|ha.d(/rc.d|/resource.d)?|init.d/.*|logrotate.d/rsyslog|pki/rpm-gpg/.*|postgresql"
          + "|postgresql-common|rsyslog.conf|rsyslog.d|yum.repos.d/(elrepo|pgdg-93-centos).repo"
          + "|systemd/system/multi-user.target.wants/rsyslog.service)";

  /// Paths that remain on purpose: Futago's state, the data, runtime files and the Enterprise Linux
  /// package repositories.
  private static final String KEPT =
      "/etc/dnf/modules.d/postgresql.module|/etc/yum.repos.d/(pgdg-redhat-all|rocky-addons).repo|"
          + "/var/lib/futago(/.*)?|/mnt/pgsql-data|/srv/images(/.*)?|/var/log/.*|/tmp/pm_logconv"
          + "|/root/Downloads(/.*)?|/tmp/pacemaker-.*|/dev/.*|DRBD|/var/run/.*|/var/cache/.*";

  @Tag("slow")
  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "DEBIAN_COROSYNC")
  void nothingStaysElsewhere(PlatformName platform) throws Exception {
    nothingStaysThatIsNotNamed(platform);
  }

  @Tag("medium")
  @ParameterizedTest
  @EnumSource(names = "DEBIAN_COROSYNC")
  void nothingStaysThatIsNotNamed(PlatformName platform) throws Exception {
    try (var cluster = new SimulatedCluster(platform)) {
      Simulation simulation = cluster.simulation;
      Map<String, Map<String, String>> fresh = PairState.of(simulation).nodes();
      cluster.apply();
      Map<String, Map<String, String>> built = PairState.of(simulation).nodes();
      cluster.remove(false);
      Map<String, Map<String, String>> removed = PairState.of(simulation).nodes();
      for (NodeSpec node : simulation.spec().nodes()) {
        Map<String, String> before = fresh.get(node.name());
        Map<String, String> after = removed.get(node.name());
        List<String> different =
            MachineState.differences(before, after).stream()
                .map(line -> line.replaceFirst("(?s): expected <.*", ""))
                .toList();
        assertThat(different)
            .filteredOn(key -> !key.matches(PACKAGES))
            .filteredOn(key -> !key.matches(KEPT))
            .as("changed on " + node.name())
            .isEmpty();
        // Nothing that existed before may have changed.
        assertThat(different)
            .filteredOn(before::containsKey)
            .filteredOn(key -> !key.matches("packages|/etc/(passwd|group)"))
            .filteredOn(key -> !key.matches(KEPT))
            .isEmpty();
        assertThat(after)
            .extractingFromEntries(each -> each.getKey() + " " + each.getValue())
            .filteredOn(each ->
                each.toString()
                    .matches("service (corosync|pacemaker|heartbeat|drbd|postgres.*) .*"))
            .allMatch(each -> each.toString().endsWith(" stopped"));
      }
      assertThat(built.get("alice")).isNotEqualTo(removed.get("alice"));
    }
  }
}
