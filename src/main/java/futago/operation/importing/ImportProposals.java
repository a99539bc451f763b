package futago.operation.importing;

import futago.command.Secret;
import futago.engine.RunOptions;
import futago.engine.Step;
import futago.operation.Proposal;
import futago.operation.TypedConfirmation;
import futago.operation.importing.ImportRequest.Mode;
import futago.spec.ClusterSpec;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Puts the steps of each part of an import together with what the user is told.
///
/// @param id identifies the request on the nodes
record ImportProposals(ImportRequest request, String id, Destination destination) {

  /// Uploads and loads a dump file, or waits for a load that is running.
  Proposal.Ready stage(Staging staging) {
    boolean isRunning = destination.state().running().isPresent();
    var all = new ArrayList<Step>();
    if (!isRunning) {
      all.add(steps().upload(staging));
    }
    all.add(
        steps().job("importing.stage", isRunning ? Optional.empty() : Optional.of(staging.job())));
    all.addAll(steps().afterFailure(new JobVariables(), Optional.empty()));
    return ready(
            all,
            Message.of(
                "import.announce.stage", request.source().label(), destination.active().name()))
        .withoutConsent();
  }

  /// Rehearses or moves.
  ///
  /// @param fromStandby how the standby would reach the source after a failover
  Proposal.Ready transfer(
      Transfer transfer,
      ImportFindings findings,
      SourceAccess access,
      Optional<SourceAccess> fromStandby,
      SchemaTrial trial) {
    var all = new ArrayList<>(steps().preparation(transfer));
    if (!request.isFile() && !trial.hasPassed(transfer)) {
      all.add(
          ImportOutput.step("importing.trial")
              .guardedBy(trial.later(transfer, access, destination)));
    }
    all.addAll(
        jobAndConclusion(Optional.of(transfer.job(id, access, destination)), transfer.names()));
    all.addAll(steps().afterFailure(access.variables(), fromStandby.map(SourceAccess::variables)));
    Set<Secret> secrets =
        Stream.concat(transfer.secrets().stream(), access.password().stream())
            .collect(Collectors.toSet());
    var announcement = new ArrayList<>(findings.lines());
    announcement.addAll(announcement(transfer));
    Proposal.Ready ready =
        Proposal.ready(steps().plan(all), announcement)
            .withOptions(RunOptions.defaults().masking(secrets))
            .assuming(transfer.names(), transfer.configuration(), transfer.control().reopen())
            .advising(advice(transfer))
            .concluding(() -> conclusion(transfer.names(), Optional.of(transfer)));
    return isMove()
        ? ready.confirmedByTyping(TypedConfirmation.ofCluster(destination.spec()))
        : ready.harmless();
  }

  /// Follows a job that an earlier run has started, or finishes a move that is committed.
  ///
  /// @param databases their names in the cluster
  /// @param access how to reopen the source after a failure
  Proposal.Ready resume(
      List<String> databases,
      boolean isCommitted,
      Optional<SourceAccess> access,
      Optional<SourceAccess> fromStandby) {
    var all =
        new ArrayList<>(
            isCommitted
                ? steps().conclusion(databases)
                : jobAndConclusion(Optional.empty(), databases));
    all.addAll(
        steps()
            .afterFailure(
                access.map(SourceAccess::variables).orElseGet(JobVariables::new),
                fromStandby.map(SourceAccess::variables)));
    return ready(all, Message.of("import.announce.resume", request.source().label()))
        .withoutConsent()
        .advising(List.of(Message.of("import.advice.again")))
        .concluding(() -> conclusion(databases, Optional.empty()));
  }

  /// Stops any job, and undoes an interrupted move.
  ///
  /// @param source how to reach the source, if it must be reopened
  Proposal.Ready undo(Optional<SourceAccess> source) {
    JobVariables variables = source.map(SourceAccess::variables).orElseGet(JobVariables::new);
    Proposal.Ready ready =
        ready(
            List.of(steps().stop(), steps().cleanUp(variables)),
            Message.of("import.announce.undo"));
    return ready.withOptions(
        RunOptions.defaults()
            .masking(source.flatMap(SourceAccess::password).stream().collect(Collectors.toSet())));
  }

  /// Undoes an interrupted move whose source is gone, and prints the SQL that would reopen it.
  Proposal.Ready abandon(String source) {
    return ready(
        List.of(steps().stop(), steps().cleanUp(new JobVariables().set("abandons_source", true))),
        Message.of("import.announce.abandon", source));
  }

  private List<Step> jobAndConclusion(Optional<JobVariables> job, List<String> databases) {
    return isMove()
        ? Stream.concat(
                Stream.of(steps().job("importing.move", job)),
                steps().conclusion(databases).stream())
            .toList()
        : List.of(steps().job("importing.rehearse", job));
  }

  private List<Message> announcement(Transfer transfer) {
    String names = String.join(", ", transfer.names());
    String source = request.source().label();
    if (!isMove()) {
      return List.of(Message.of("import.announce.rehearse", names, source));
    }
    return transfer.stopsWriters()
        ? List.of(
            Message.of("import.announce.move", names, source),
            Message.of("import.announce.undo-commands", transfer.control().reopen()))
        : List.of(Message.of("import.announce.load", names, source));
  }

  private static List<Message> advice(Transfer transfer) {
    return transfer.stopsWriters()
        ? List.of(
            Message.of("import.advice.again"),
            Message.of("import.advice.reopen", transfer.control().reopen()))
        : List.of(Message.of("import.advice.again"));
  }

  /// @param transfer empty if an earlier run has inspected the source
  private List<Message> conclusion(List<String> databases, Optional<Transfer> transfer) {
    if (!isMove()) {
      return List.of(Message.of("import.done.rehearsal"));
    }
    ClusterSpec spec = destination.spec();
    var lines = new ArrayList<Message>();
    lines.add(
        Message.of(
            "import.done.move",
            String.join(", ", databases),
            spec.virtualIp().address(),
            Integer.toString(spec.postgresql().port())));
    transfer
        .filter(Transfer::stopsWriters)
        .ifPresent(each -> lines.add(Message.of("import.done.way-back", each.control().wayBack())));
    transfer
        .flatMap(each -> each.fieldsToAdd(spec.postgresql().content()))
        .ifPresent(fields -> lines.add(Message.of("import.add-fields", fields)));
    if (!steps().takesBackup()) {
      lines.add(Message.of("import.warning.no-backup"));
    }
    return List.copyOf(lines);
  }

  private Proposal.Ready ready(List<Step> all, Message announcement) {
    return Proposal.ready(steps().plan(all), List.of(announcement));
  }

  private boolean isMove() {
    return request.mode() == Mode.MOVE;
  }

  private ImportSteps steps() {
    return new ImportSteps(destination);
  }
}
