package futago.endtoend;

import static futago.endtoend.WitnessRecord.WITNESS;
import static org.assertj.core.api.Assertions.assertThat;

import futago.practice.lab.BlankWitness;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// The loss of all three machines. The recovery sheet and the off-site copy must give a protected
/// cluster on other addresses.
///
/// @param rowHashes the tables at the time of the last copy
/// @param copiedRows the application's rows at that time
record Fire(RecommendedCluster cluster, List<String> rowHashes, Set<Long> copiedRows) {
  static final String NEW_ADDRESS = "192.168.137.202";
  static final String NEW_WITNESS = "erin";
  static final String WEBHOOK = "http://192.168.137.9:8099";

  private static final List<String> NEW_NODES = List.of("carol", "dave");
  private static final String COPY_NOW =
      "/usr/local/lib/futago-offsite/pgha/futago-offsite.sh copy";

  /// Returns what the sheet says: the key, the location, and the password if there is one.
  static List<String> printSheet(RecommendedCluster cluster, Path directory) throws Exception {
    Path page = directory.resolve("sheet.html");
    cluster.succeeds("backups", "--sheet", page.toString());
    return Pattern.compile("<dd>(.*?)</dd>")
        .matcher(Files.readString(page))
        .results()
        .map(match -> match.group(1))
        .toList();
  }

  /// Notes the rows, and brings the off-site copy up to them.
  static Fire afterCopying(RecommendedCluster cluster) throws Exception {
    ApplicationClient client = cluster.client();
    var fire = new Fire(cluster, client.rowHashes(), client.writtenRows());
    cluster.machines().run(client.servingHost(), "futago-backup flush");
    cluster.machines().run(WITNESS, COPY_NOW);
    return fire;
  }

  /// Returns the logins of the two new nodes and the new third machine.
  List<String> replaceAllMachines() throws Exception {
    cluster.application().close();
    for (String node : cluster.nodes()) {
      cluster.machines().destroy(node);
    }
    // The lab's webhook server runs at the old witness's address.
    BlankWitness.boot(cluster.lab());
    cluster.lab().addServices();
    var logins = new ArrayList<String>();
    for (String name : List.of(NEW_NODES.getFirst(), NEW_NODES.getLast(), NEW_WITNESS)) {
      logins.add("root@" + cluster.machines().addSpare(name).cluster());
    }
    return logins;
  }

  void assertProtectedAndComplete() throws Exception {
    LabMachines machines = cluster.machines();
    var client = new ApplicationClient(cluster.lab()::insideCommand, NEW_ADDRESS);
    assertThat(client.rowHashes()).containsExactlyElementsOf(rowHashes);
    assertThat(client.writtenRows()).containsAll(copiedRows);
    LabCluster.log(
        "%d row hashes and %d written rows are intact"
            .formatted(rowHashes.size(), copiedRows.size()));
    for (String node : NEW_NODES) {
      assertThat(machines.run(node, "corosync-quorumtool -s")).containsPattern("Total votes: +3");
      assertThat(machines.run(node, "cat /proc/drbd")).contains("UpToDate/UpToDate");
    }
    assertThat(new WitnessBackups(machines).knownTo(client.servingHost())).hasSizeGreaterThan(1);
    assertThat(machines.run(NEW_WITNESS, COPY_NOW + " && cat /srv/futago-backups/kept/pgha/status"))
        .doesNotContain("attempt");
  }
}
