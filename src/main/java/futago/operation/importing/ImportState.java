package futago.operation.importing;

import futago.cluster.model.Finding;
import futago.platform.program.NodeResult;
import futago.remote.CommandResult;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// What earlier imports have left on the active node and on the data disk. See `record.sh`.
///
/// @param lines the node's results
record ImportState(List<NodeResult> lines) {
  /// How far a move has come.
  enum Progress {
    /// It was interrupted, and the source is unchanged.
    UNFINISHED,
    /// It was interrupted while the source turned its clients away.
    SOURCE_STOPPED,
    /// The databases have their names, but the last checks are missing.
    COMMITTED,
    FINISHED
  }

  /// The record of a move.
  ///
  /// @param source see [ImportSource#label]
  /// @param databases their names in the cluster
  record Move(Progress progress, String id, String source, List<String> databases) {}

  static ImportState read(RemoteNode node, ImportProgram program)
      throws RemoteException, InterruptedException {
    CommandResult result = node.run(program.callDirectly("state", new JobVariables()));
    if (!result.succeeded() || !result.output().strip().endsWith("end")) {
      throw RemoteException.of(
          node.name(),
          RemoteException.Kind.PROTOCOL,
          null,
          "import.unanswered",
          result.error().strip());
    }
    return new ImportState(NodeResult.parse(result.output()));
  }

  private Stream<NodeResult> all(String code) {
    return lines.stream().filter(line -> line.code().equals(code));
  }

  private Optional<String> value(String code) {
    return all(code).map(line -> line.value(0)).findFirst();
  }

  /// The ID of the job that is running.
  Optional<String> running() {
    return value("running");
  }

  /// The ID of a job that has succeeded while nobody was watching.
  Optional<String> succeeded() {
    return value("succeeded");
  }

  /// The ID of the dump file that the scratch server holds.
  Optional<String> staged() {
    return value("staged");
  }

  /// Why a job has failed while nobody was watching.
  Optional<Finding> failure() {
    return all("failed").findFirst().map(ImportOutput::failure);
  }

  long freeBytes() {
    return Long.parseLong(value("space").orElseThrow());
  }

  long floorBytes() {
    return Long.parseLong(all("space").findFirst().orElseThrow().value(1));
  }

  List<Move> moves() {
    return all("record")
        .map(line ->
            new Move(
                Progress.valueOf(line.value(0).toUpperCase(Locale.ROOT).replace('-', '_')),
                line.value(1),
                line.value(2),
                Stream.of(line.value(3).split(","))
                    .map(name ->
                        new String(Base64.getDecoder().decode(name), StandardCharsets.UTF_8))
                    .toList()))
        .toList();
  }

  /// The move that must be undone before another import can start, unless its job is running.
  Optional<Move> interrupted() {
    return moves().stream()
        .filter(move ->
            move.progress() == Progress.UNFINISHED || move.progress() == Progress.SOURCE_STOPPED)
        .findFirst();
  }
}
