package futago.ui.talk;

import futago.practice.workshop.Situation;
import futago.text.Message;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;

/// One thing that a live slide does to the practice cluster, and then waits for.
@FunctionalInterface
interface Move {
  /// Acts if the time has come. It is called with each observation.
  ///
  /// @return what the move is waiting for; empty once it is finished
  Optional<Message> advance(Situation now);

  /// Creates a move that acts once.
  ///
  /// @param isFinished receives the situation in which it acted, and the current one
  /// @param waiting describes the wait, given the situation in which it acted
  static Move once(
      Consumer<Situation> action,
      BiPredicate<Situation, Situation> isFinished,
      Function<Situation, Message> waiting) {
    var acted = new AtomicReference<Situation>();
    return now -> {
      if (acted.compareAndSet(null, now)) {
        action.accept(now);
      }
      return Optional.of(waiting.apply(acted.get()))
          .filter(_ -> !isFinished.test(acted.get(), now));
    };
  }
}
