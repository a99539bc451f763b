package futago.operation.drill;

import com.fasterxml.jackson.annotation.JsonProperty;
import futago.text.Message;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The result of a drill.
///
/// @param cluster the cluster name
/// @param drill the drill
/// @param started the start time, by the nodes' clock
/// @param simulated whether the nodes were simulated
/// @param ranOn the active node before the drill
/// @param ranOnAfter the active node after the cluster reacted, before the fault was reverted;
///   empty if the database ran nowhere
/// @param returned whether the database ended up on the original node
/// @param downtimeMillis the total downtime that the client saw; 0 for none
/// @param outagesMillis the length of each outage, in order
/// @param redundancyMillis the time from the fault until the cluster was fully redundant again;
///   empty if it never was
/// @param rows the client's row counts; empty if the rows could not be read back
/// @param healthy whether the cluster was healthy at the end, regardless of which node was active
/// @param unmet the unmet expectations; empty if the drill passed
/// @param findings the status findings seen during the drill, and the drill's risk to the data
/// @param platform the platform of the nodes, such as `debian-corosync`; empty if unknown
public record DrillResult(
    String cluster,
    Drill drill,
    Instant started,
    boolean simulated,
    String ranOn,
    Optional<String> ranOnAfter,
    boolean returned,
    long downtimeMillis,
    List<Long> outagesMillis,
    Optional<Long> redundancyMillis,
    Optional<Rows> rows,
    @JsonProperty("whole") boolean healthy,
    List<Message> unmet,
    List<Message> findings,
    Optional<String> platform) {
  /// The client's row counts.
  ///
  /// @param acknowledged rows whose commit the database acknowledged
  /// @param lost rows that were acknowledged but are missing afterward; must be 0
  /// @param doubtful rows that were committed but not acknowledged
  public record Rows(long acknowledged, long lost, long doubtful) {}

  public DrillResult {
    outagesMillis = List.copyOf(outagesMillis);
    unmet = List.copyOf(unmet);
    findings = List.copyOf(findings);
  }

  /// The expected outcome.
  public Expectation expected() {
    return drill.expectation();
  }

  /// The longest outage; 0 for none.
  public long longestMillis() {
    return outagesMillis.stream().mapToLong(Long::longValue).max().orElse(0);
  }

  /// Whether all expectations were met.
  public boolean met() {
    return unmet.isEmpty();
  }

  /// Whether the fault moved the database to the other node.
  public boolean moved() {
    return ranOnAfter.filter(node -> !node.equals(ranOn)).isPresent();
  }
}
