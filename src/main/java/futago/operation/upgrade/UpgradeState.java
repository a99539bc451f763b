package futago.operation.upgrade;

import futago.platform.program.NodeResult;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// What the replicated disk says about upgrades. It moves with the database, so either node can
/// finish what the other has begun.
///
/// @param version the major version of the data that is in service
/// @param previous the data from before the last upgrade
/// @param discarded the data from before a rollback
/// @param unfinished whether the steps after the switch to this version are still to be done
/// @param backedUp whether those steps have taken and verified their backup
/// @param rehearsal the last rehearsal that passed
/// @param running whether a job is running on the node
record UpgradeState(
    String version,
    Optional<Kept> previous,
    Optional<Kept> discarded,
    boolean unfinished,
    boolean backedUp,
    Optional<Rehearsal> rehearsal,
    boolean running) {

  /// A data directory that is no longer in service.
  ///
  /// @param since when it was taken out of service
  record Kept(String version, long bytes, Instant since) {}

  /// A rehearsal that has passed.
  record Rehearsal(String version, long downtimeSeconds, Duration age) {}

  static UpgradeState parse(List<NodeResult> results) {
    String version = find(results, "version").orElseThrow().value(0);
    return new UpgradeState(
        version,
        find(results, "previous").map(UpgradeState::kept),
        find(results, "discarded").map(UpgradeState::kept),
        find(results, "unfinished").filter(result -> result.value(0).equals(version)).isPresent(),
        find(results, "backed-up").isPresent(),
        find(results, "rehearsed")
            .filter(result -> result.value(1).matches("\\d+"))
            .map(result ->
                new Rehearsal(
                    result.value(0), result.number(1), Duration.ofSeconds(result.number(2)))),
        find(results, "running").isPresent());
  }

  Optional<Kept> kept() {
    return previous.or(() -> discarded);
  }

  private static Kept kept(NodeResult result) {
    return new Kept(result.value(0), result.number(1), Instant.ofEpochSecond(result.number(2)));
  }

  private static Optional<NodeResult> find(List<NodeResult> results, String code) {
    return results.stream().filter(result -> result.code().equals(code)).findFirst();
  }
}
