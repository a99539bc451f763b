package futago.cluster.reading;

import futago.cluster.model.Backups;
import futago.spec.ClusterSpec;
import futago.spec.ExampleSpec;
import futago.spec.InvalidSpecException;
import futago.spec.PlatformName;
import futago.spec.SpecReader;
import futago.spec.SpecWriter;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/// A cluster with backups and its `futago-backup state` output. The lines have the format seen on
/// lab nodes, with timestamps that span several days.
public final class BackupExample {
  public static final Instant NOW = Instant.ofEpochSecond(1_798_164_619);
  private static final String ACTIVE =
      """
      now 1798164619
      waiting 0\s
      made 20261221-020012F_20261225-020009D
      newest 00000001000000000000004C
      backup 20261221-020012F 1797818412 1797818460 229926580 28283520
      backup 20261221-020012F_20261222-020140D 1797904900 1797904921 231026580 1830210
      backup 20261221-020012F_20261224-020310D 1798077790 1798077815 233126580 3120442
      backup 20261221-020012F_20261225-020009D 1798164009 1798164033 234926580 4410870
      archived 1798164588 00000001000000000000004D
      gap 1797980000 1798070000 dropped
      """;

  /// The output on the standby.
  public static final String STANDBY = "now 1798164619\nproven 1797818700 20261221-020012F\nend";

  private BackupExample() {}

  /// Returns the output on the active node, with these lines appended.
  public static String ofActiveNode(String more) {
    return ACTIVE + more + "\nend";
  }

  /// Returns the example spec with the given JSON as its `backup` section.
  public static ClusterSpec spec(String backup) throws InvalidSpecException {
    String example = SpecWriter.write(ExampleSpec.of(Optional.of(PlatformName.DEBIAN_COROSYNC)));
    return SpecReader.parse("{\"backup\": " + backup + "," + example.substring(1));
  }

  /// Returns the backup state, with these lines appended to the active node's output.
  public static Backups state(String more) {
    return BackupStatusQuery.read(
        "/mnt/nas", false, Map.of("alice", ofActiveNode(more), "bob", STANDBY));
  }
}
