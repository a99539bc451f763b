package futago.practice.workshop;

import futago.text.Message;
import java.util.Optional;
import java.util.stream.Stream;

/// Notices what keeps a task of an exercise from ever being done, and says how to undo it.
public final class WrongMoves {
  private WrongMoves() {}

  /// Returns what went wrong, if the task's result can no longer happen.
  ///
  /// @param start the situation when the exercise's first task was done
  static Optional<Message> find(ExerciseTask task, Situation start, Situation now) {
    String active = start.server().orElse(start.spec().firstNode().name());
    Stream<Optional<Message>> mistakes =
        switch (task) {
          case WRITE, KILL -> Stream.of(anyOff(now), cut(now), moved(active, now));
          case SWITCH_OVER ->
              Stream.of(
                  anyOff(now),
                  cut(now),
                  when(now.hasUnfinishedMove(), Message.of("workshop.mistake.unfinished-move")));
          case AWAIT_RESTART, CLEAN_UP -> Stream.of(anyOff(now), cut(now));
          case POWER_OFF -> Stream.of(standbyOff(active, now), cut(now), moved(active, now));
          case AWAIT_FAILOVER ->
              Stream.of(off(now.peerOf(active), now), cut(now), onTooEarly(active, now));
          case SPLIT ->
              Stream.of(anyOff(now), reconnected(now).filter(_ -> now.status().splitBrain()));
          case WRITE_ON_BOTH -> Stream.of(anyOff(now), reconnected(now));
          // During the cut, the fence device powers the standby off.
          case CUT_PROTECTED ->
              Stream.of(now.cut() == NetworkCut.ALL ? off(active, now) : anyOff(now));
          case HEALTHY, POWER_ON, DIVERGED, RECONNECT, REPAIR, PROTECT, REJOIN -> Stream.empty();
        };
    Stream<Optional<Message>> general =
        task.awaitsRecovery()
            ? Stream.empty()
            : Stream.of(
                when(now.isInSpecialMode(), Message.of("workshop.mistake.mode")),
                when(!now.spec().equals(start.spec()), Message.of("workshop.mistake.protection")));
    return Stream.concat(mistakes, general).flatMap(Optional::stream).findFirst();
  }

  /// Returns the next thing to do for a healthy cluster; empty if it gets there by itself.
  public static Optional<Message> wayBack(Situation now) {
    if (now.cut() != NetworkCut.NONE) {
      return Optional.of(Message.of("workshop.way-back.reconnect"));
    }
    return now.off().stream()
        .findFirst()
        .map(node -> Message.of("workshop.way-back.power-on", node))
        .or(() ->
            when(
                now.status().splitBrain() || now.isInSpecialMode() || now.hasUnfinishedMove(),
                Message.of("workshop.way-back.action")))
        .or(() -> when(!now.built(), Message.of("workshop.way-back.build")));
  }

  private static Optional<Message> anyOff(Situation now) {
    return now.off().stream().findFirst().flatMap(node -> off(node, now));
  }

  private static Optional<Message> off(String node, Situation now) {
    return when(now.off().contains(node), Message.of("workshop.mistake.off", node));
  }

  private static Optional<Message> standbyOff(String active, Situation now) {
    String standby = now.peerOf(active);
    return when(now.off().contains(standby), Message.of("workshop.mistake.standby-off", standby));
  }

  private static Optional<Message> cut(Situation now) {
    return when(
        now.cut() != NetworkCut.NONE || now.status().splitBrain(),
        Message.of("workshop.mistake.cut"));
  }

  private static Optional<Message> reconnected(Situation now) {
    return when(now.cut() != NetworkCut.ALL, Message.of("workshop.mistake.reconnected"));
  }

  private static Optional<Message> moved(String active, Situation now) {
    return now.server()
        .filter(node -> !node.equals(active))
        .map(node -> Message.of("workshop.mistake.moved", node));
  }

  private static Optional<Message> onTooEarly(String active, Situation now) {
    return when(
        now.isHealthy() && now.server().equals(Optional.of(active)),
        Message.of("workshop.mistake.on-too-early", active));
  }

  private static Optional<Message> when(boolean condition, Message message) {
    return Optional.of(message).filter(_ -> condition);
  }
}
