package futago.ui.talk;

import futago.cluster.client.ProbeResult;
import futago.cluster.model.NodeReport;
import futago.practice.workshop.NetworkCut;
import futago.practice.workshop.Situation;
import futago.text.Message;
import futago.ui.probe.AvailabilityTimeline;
import futago.ui.probe.ProbeModel;
import futago.ui.talk.TalkPage.Live;
import futago.ui.theme.Language;
import futago.ui.workshop.Recovery;
import futago.ui.workshop.Recovery.Goal;
import futago.ui.workshop.Workshop;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/// What each live slide does. A slide first brings the cluster into the state that it needs, so it
/// works whatever has happened before.
record LiveScript(Workshop workshop, ProbeModel probe, Language language) {

  /// The result of a live slide.
  ///
  /// @param measured what the test client saw during the slide's fault
  /// @param lostRows the guest book rows that were lost
  record Outcome(Message sentence, Optional<ProbeResult> measured, int lostRows) {}

  /// Returns the moves that make the cluster healthy, and reset it after a rehearsal.
  List<Move> preparation() {
    return prepared(Goal.HEALTHY);
  }

  /// Returns the moves of a slide that begins in the given situation.
  List<Move> movesOf(Live slide, Situation now) {
    boolean isCurrent = !workshop.recovery().awaitsReset();
    boolean isSplit = isCurrent && now.hasTwoServers() && now.cut() == NetworkCut.ALL;
    boolean hasDiverged = isCurrent && now.book().hasDiverged() && now.off().isEmpty();
    return switch (slide) {
      case WRITE -> then(preparation(), startClient(), write("talk.row.first"));
      case POWER_OFF -> then(preparation(), startClient(), powerOff(), countRows());
      case POWER_ON -> preparation();
      case CUT -> then(prepared(Goal.UNPROTECTED), split());
      case WRITE_ON_BOTH -> then(isSplit ? List.of() : movesOf(Live.CUT, now), writeOnBoth());
      case RECONNECT ->
          then(hasDiverged ? List.of() : movesOf(Live.WRITE_ON_BOTH, now), reconnect());
      case REPAIR ->
          then(hasDiverged ? List.of() : movesOf(Live.RECONNECT, now), reach(Goal.HEALTHY));
      case PROTECT -> prepared(Goal.PROTECTED);
      case CUT_PROTECTED ->
          then(
              prepared(Goal.PROTECTED),
              startClient(),
              write("talk.row.last"),
              cutProtected(),
              countRows());
    };
  }

  /// Describes the situation in which a slide has finished.
  Outcome outcomeOf(Live slide, Situation end) {
    boolean measures = slide == Live.POWER_OFF || slide == Live.CUT_PROTECTED;
    Optional<ProbeResult> measured =
        measures && probe.state().get() instanceof ProbeModel.State.Finished(ProbeResult result)
            ? Optional.of(result)
            : Optional.empty();
    int lost = end.book().lost().size();
    if (measures && (lost > 0 || measured.filter(result -> result.lost() > 0).isPresent())) {
      return new Outcome(Message.of("talk.rows-lost"), measured, lost);
    }
    String server = end.server().orElse(end.spec().firstNode().name());
    boolean byWitness = slide.compareTo(Live.PROTECT) >= 0 && !end.spec().hasFenceDevices();
    return new Outcome(
        Message.of(
            TalkTexts.key(slide, byWitness ? "result-witness" : "result"),
            server,
            end.peerOf(server)),
        measured,
        lost);
  }

  private static List<Move> then(List<Move> first, Move... rest) {
    return Stream.concat(first.stream(), Stream.of(rest)).toList();
  }

  private List<Move> prepared(Goal goal) {
    // A cluster that is not built yet cannot be reset.
    List<Move> reset =
        workshop.recovery().awaitsReset()
            ? List.of(reach(Goal.HEALTHY), reach(Goal.RESET))
            : List.of();
    return then(
        reset,
        reach(goal),
        Move.once(
            _ -> workshop.guestBook().forgetLost(),
            (_, now) -> now.book().lost().isEmpty(),
            _ -> workshop.recovery().activity().get()));
  }

  private Move reach(Goal goal) {
    Recovery recovery = workshop.recovery();
    return Move.once(
        _ -> recovery.request(goal),
        (_, now) -> !recovery.isPending() && now.isHealthy(),
        _ -> recovery.activity().get());
  }

  /// Keeps a client that has seen no outage yet. If the client fails, the slide goes on without it.
  private Move startClient() {
    var started = new AtomicBoolean();
    return _ -> {
      AvailabilityTimeline client = probe.timeline().shown().get();
      boolean running = probe.state().get() instanceof ProbeModel.State.Running;
      if (running && client.acknowledged() > 0 && (started.get() || client.outages() == 0)) {
        return Optional.empty();
      }
      if (!probe.isBusy()) {
        if (started.getAndSet(true)) {
          return Optional.empty();
        }
        probe.start();
      } else if (!started.get() && client.outages() > 0) {
        probe.close();
      }
      return Optional.of(Message.of("talk.wait.client"));
    };
  }

  private Move countRows() {
    return Move.once(
        _ -> probe.stop(), (_, _) -> !probe.isBusy(), _ -> Message.of("talk.wait.count"));
  }

  /// Waits until exactly one database answers, because a single read can fail on a busy node.
  private static Move withServer(Move move) {
    var begun = new AtomicBoolean();
    return now -> {
      begun.compareAndSet(false, now.server().isPresent());
      return begun.get()
          ? move.advance(now)
          : Optional.of(Message.of("workshop.recovery.checking"));
    };
  }

  private Move write(String message) {
    return withServer(
        Move.once(
            now -> workshop.guestBook().add(now.server().orElseThrow(), language.format(message)),
            (then, now) -> now.returnsRowsSince(then),
            _ -> Message.of("talk.wait.row")));
  }

  private Move powerOff() {
    return withServer(
        Move.once(
            now -> workshop.controls().power(now.server().orElseThrow(), false),
            (then, now) ->
                isServing(now)
                    && !now.server().equals(then.server())
                    && (probe.timeline().shown().get().outages() > 0 || !probe.isBusy()),
            then -> Message.of("talk.wait.takeover", then.peerOf(then.server().orElseThrow()))));
  }

  private Move split() {
    return withServer(
        Move.once(
            _ -> workshop.controls().cut(NetworkCut.ALL),
            (_, now) -> now.hasTwoServers() && now.status().partitioned(),
            then -> Message.of("talk.wait.split", then.peerOf(then.server().orElseThrow()))));
  }

  private Move writeOnBoth() {
    return Move.once(
        now ->
            now.spec()
                .nodes()
                .forEach(node ->
                    workshop
                        .guestBook()
                        .add(node.name(), language.format("talk.row.on", node.name()))),
        (_, now) -> now.book().hasDiverged(),
        _ -> Message.of("talk.wait.row"));
  }

  private Move reconnect() {
    return Move.once(
        _ -> workshop.controls().cut(NetworkCut.NONE),
        (_, now) ->
            now.cut() == NetworkCut.NONE
                && !now.status().partitioned()
                && isServing(now)
                && now.status().nodes().stream().filter(NodeReport::isPrimary).count() == 1,
        _ -> Message.of("talk.wait.rejoin"));
  }

  private Move cutProtected() {
    return Move.once(
        _ -> workshop.controls().cut(NetworkCut.ALL),
        (_, now) -> now.cut() == NetworkCut.ALL && now.hasOneSurvivor() && isServing(now),
        _ -> Message.of("talk.wait.survivor"));
  }

  /// Whether the guest book, Pacemaker and the test client agree that one node serves.
  private boolean isServing(Situation now) {
    return now.server().isPresent()
        && now.server().equals(now.status().groupOn())
        && !(probe.isBusy() && probe.timeline().shown().get().down());
  }
}
