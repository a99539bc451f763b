package futago.operation.recover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import futago.operation.PlanningException;
import futago.operation.build.HostReport;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.spec.OffsiteLocation;
import futago.spec.Relocation;
import futago.spec.SpecReader;
import futago.spec.SpecWriter;
import futago.spec.SshSpec;
import futago.spec.WitnessRepository;
import futago.text.Message;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Derives the specs of a recovery and of a rehearsal from a cluster that has every protection.
class NewMachinesTest {
  private static final String PRODUCTION =
      """
      {"name": "office",
       "nodes": [
        {"name": "alice", "address": "192.168.137.101", "interface": "eth0",
         "replication": {"address": "10.77.0.1", "interface": "eth1"},
         "fencing": {"agent": "fence_ipmilan", "options": {"ip": "192.168.137.11", "username": "ipmi"}}},
        {"name": "bob", "address": "192.168.137.102", "interface": "eth0",
         "replication": {"address": "10.77.0.2", "interface": "eth1"},
         "fencing": {"agent": "fence_ipmilan", "options": {"ip": "192.168.137.12", "username": "ipmi"}}}],
       "virtualIp": {"address": "192.168.137.201"},
       "drbd": {"disk": {"device": "/dev/sdb"}, "tunnel": "auto"},
       "postgresql": {"version": "17", "database": "app", "settings": {"work_mem": "8MB"},
         "clients": ["192.168.137.0/24", "172.16.0.0/16"]},
       "witness": {"address": "192.168.137.9", "ssh": {"user": "admin"}},
       "failover": {"pingTargets": ["192.168.137.1"], "watchdog": true, "toleratedPauseSeconds": 10},
       "backup": {"to": "sftp://futago-backup@192.168.137.9/srv/futago-backups", "offsite": "disk:OLD"},
       "alerts": [{"mail": "owner@office.test", "by": "smtp://mail.office.test:587"}]}
      """;

  private final ClusterSpec production = SpecReader.parse(PRODUCTION);
  private final NewMachines machines = machines("10.1.0.50");

  NewMachinesTest() throws Exception {}

  private static NewMachines machines(String virtualIp) throws PlanningException {
    return NewMachines.parse(
        List.of("root@10.1.0.1", "root@10.1.0.2"),
        Optional.empty(),
        Optional.empty(),
        virtualIp,
        Optional.empty());
  }

  private static HostReport host(String name, String address, String... emptyDisks) {
    List<HostReport.Disk> disks =
        Stream.of(emptyDisks)
            .map(path ->
                new HostReport.Disk(path, 1L << 34, Optional.empty(), Optional.empty(), false))
            .toList();
    List<HostReport.Interface> links =
        List.of(
            new HostReport.Interface("docker0", "172.17.0.1", 16),
            new HostReport.Interface("ens3", address, 22));
    return new HostReport(
        address,
        name,
        "Debian",
        Optional.empty(),
        true,
        2048,
        disks,
        links,
        Duration.ZERO,
        List.of(),
        false);
  }

  private Relocation moved() throws PlanningException {
    return machines.describe(
        List.of(
            host("one", "10.1.0.1", "/dev/vdb"), host("two", "10.1.0.2", "/dev/sda", "/dev/sdb")),
        production);
  }

  @Test
  void aRecoveryKeepsTheSettingsAndNothingOfTheOldSite() throws Exception {
    String stored = Relocation.portable(production);
    Relocation moved = moved();

    ClusterSpec spec =
        moved.replacing(
            SpecReader.parse(stored),
            NewMachines.witness(
                host("three", "10.1.0.3"), new SshSpec("third.test"), moved.virtualIp()),
            OffsiteLocation.parse("disk:NEW").orElseThrow(),
            true);

    assertThat(stored).doesNotContain("ipmi", "admin");
    assertThat(SpecWriter.write(spec)).doesNotContain("192.168.137", "10.77.0", "watchdog");
    assertThat(spec.nodes())
        .extracting(node -> spec.diskOf(node).path())
        .containsExactly("/dev/vdb", "/dev/sdb");
    assertThat(spec.nodes()).extracting(NodeSpec::interfaceName).containsOnly("ens3");
    assertThat(spec.postgresql().clients()).containsExactly("10.1.0.0/22", "172.16.0.0/16");
    assertThat(spec.postgresql().settings()).isEqualTo(production.postgresql().settings());
    assertThat(spec.alerts()).isEqualTo(production.alerts());
    assertThat(spec.usesTunnel()).isTrue();
    assertThat(WitnessRepository.isUsedBy(spec)).isTrue();
    assertThat(spec.offsite()).isEqualTo(OffsiteLocation.parse("disk:NEW"));
  }

  @Test
  void aRehearsalKnowsOfProductionOnlyItsRepository() throws Exception {
    ClusterSpec spec = moved().rehearsing(production);

    assertThat(SpecWriter.write(spec).replace(production.backup().orElseThrow().to(), ""))
        .doesNotContain(
            "192.168.137", "10.77.0", "172.16", "ipmi", "witness", "office.test", "disk:");
    assertThat(WitnessRepository.isUsedBy(spec)).isFalse();
  }

  @Test
  void aRehearsalRefusesAnAddressOfProductionBeforeItLogsIn() {
    assertThatThrownBy(() -> Rehearsal.of(production, machines("192.168.137.201"), _ -> null))
        .hasMessageContaining("recover.rehearsal.production");
  }

  @Test
  void hostsWithOneNameGetNewOnes() throws Exception {
    List<HostReport> twins =
        List.of(host("debian", "10.1.0.1", "/dev/vdb"), host("debian", "10.1.0.2", "/dev/vdb"));

    assertThat(machines.describe(twins, production).nodes())
        .extracting(NodeSpec::name)
        .containsExactly("restored1", "restored2");
  }

  @Test
  void allProblemsAreReportedTogether() {
    List<HostReport> hosts =
        List.of(host("one", "10.9.0.1"), host("two", "10.1.0.2", "/dev/vdb", "/dev/vdc"));

    assertThatThrownBy(() -> machines.describe(hosts, production))
        .isInstanceOfSatisfying(
            PlanningException.class,
            e ->
                assertThat(e.problems())
                    .extracting(Message::key)
                    .containsExactly(
                        "recover.new.network", "recover.new.no-disk", "recover.new.disks"));
    assertThatThrownBy(() ->
            NewMachines.parse(
                List.of("a", "a"), Optional.empty(), Optional.empty(), "x", Optional.empty()))
        .hasMessageContainingAll("recover.new.two", "recover.new.address");
  }
}
