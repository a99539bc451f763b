package futago.ui.talk;

import futago.text.Message;
import futago.ui.diagram.Diagram;
import java.time.Instant;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// How far the talk has come in the current pass. On a practice cluster it outlives the talk's
/// model, which is replaced when the protection changes.
public final class TalkProgress {
  TalkPage page = TalkPage.Concept.TITLE;
  Optional<Boolean> brief = Optional.empty();

  /// When the current pass began; empty before the first.
  Optional<Instant> begun = Optional.empty();

  /// Since when the current slide has been running; empty while it is not.
  Optional<Instant> runningSince = Optional.empty();

  /// Why the current slide has stopped running, if it has failed.
  List<Message> failure = List.of();

  /// What the speaker has last done outside the script on the current slide.
  Optional<Message> improvised = Optional.empty();

  final Map<TalkPage.Build, BuildDemo.Output> outputs = new HashMap<>();
  final Map<TalkPage.Live, LiveScript.Outcome> outcomes = new EnumMap<>(TalkPage.Live.class);

  /// The diagram of each finished slide at the moment that it was left.
  final Map<TalkPage.Live, Diagram> pictures = new EnumMap<>(TalkPage.Live.class);

  /// Whether the hosts are being replaced by fresh ones, for which a running slide waits.
  boolean awaitsHosts;

  /// What each slide showed when it built its part. Real hosts cannot be built twice, so later
  /// passes repeat it.
  private final Map<List<Object>, Excerpt> firstCommands = new HashMap<>();

  private final Map<List<Object>, BuildDemo.Output> firstOutputs = new HashMap<>();

  /// Identifies a slide in every plan, although its last step depends on the protection.
  private static List<Object> identityOf(TalkPage.Build slide) {
    return List.of(slide.shown(), slide.chapter());
  }

  Excerpt commandsOf(TalkPage.Build slide, Supplier<Excerpt> planned) {
    return slide.chapter()
        ? firstCommands.computeIfAbsent(identityOf(slide), _ -> planned.get())
        : planned.get();
  }

  /// @param repeats whether a slide that had nothing to do shows its first output
  void finish(TalkPage.Build slide, BuildDemo.Output output, boolean repeats) {
    if (output.applied()) {
      firstOutputs.put(identityOf(slide), output);
    }
    outputs.put(slide, repeats ? firstOutputs.getOrDefault(identityOf(slide), output) : output);
  }

  /// Notes that the hosts have been replaced, or could not be.
  public void stopAwaitingHosts() {
    awaitsHosts = false;
  }

  public boolean hasBegun() {
    return begun.isPresent();
  }

  /// Whether the talk was started and has not reached its last slide.
  public boolean isInProgress() {
    return begun.isPresent() && page != TalkPage.Concept.CLOSING;
  }

  void startPass(Instant now) {
    page = TalkPage.Concept.TITLE;
    begun = Optional.of(now);
    outputs.clear();
    outcomes.clear();
    pictures.clear();
  }

  boolean isFinished(TalkPage slide) {
    return switch (slide) {
      case TalkPage.Concept _ -> true;
      case TalkPage.Build build -> outputs.containsKey(build);
      case TalkPage.Live live -> outcomes.containsKey(live);
    };
  }

  void forget(TalkPage slide) {
    if (slide instanceof TalkPage.Build build) {
      outputs.remove(build);
    } else if (slide instanceof TalkPage.Live live) {
      outcomes.remove(live);
      pictures.remove(live);
    }
  }
}
