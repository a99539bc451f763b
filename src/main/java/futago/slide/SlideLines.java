package futago.slide;

import futago.command.Action;
import futago.command.Brief;
import futago.command.Content;
import futago.command.EditFile;
import futago.command.OnlyIf;
import futago.command.Reboot;
import futago.command.Run;
import futago.command.Shell;
import futago.command.WaitFor;
import futago.command.WriteFile;
import futago.text.Message;
import futago.text.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Converts actions to localized slide lines.
public record SlideLines(Texts texts) {
  /// Returns the action in the form in which a user would perform it manually.
  public SlideLine of(Action action) {
    return switch (action) {
      case Run run -> command(run);
      case WriteFile file ->
          new SlideLine.FileText(
              file.path(), file.mode().owner(), file.mode().octal(), file.content().shown());
      case EditFile edit -> new SlideLine.Change(edit.path(), places(edit.edits()));
      case Reboot reboot -> command(reboot.command());
      case WaitFor wait ->
          new SlideLine.Wait(texts.format(wait.what()), command(wait.probe()), wait.timeout());
      case OnlyIf only ->
          new SlideLine.Condition(
              texts.format(only.condition()),
              command(only.test()),
              only.then().stream().map(this::of).toList());
    };
  }

  /// Converts a command. A script is displayed as a user would type it, with `set --` for its
  /// parameters, not as an argument of `sh -c`.
  private SlideLine.Command command(Run run) {
    return new SlideLine.Command(
        run.user(), typed(run), input(run.input()), run.brief().map(this::brief));
  }

  private SlideLine.Brief brief(Brief brief) {
    return new SlideLine.Brief(String.join("\n", brief.commands()), texts.format(brief.note()));
  }

  private static String typed(Run run) {
    if (!run.isScript()) {
      return Shell.quote(run.argv());
    }
    String script = run.argv().get(2).stripTrailing();
    if (run.argv().size() <= 4) {
      return script;
    }
    return "set -- " + Shell.quote(run.argv().subList(4, run.argv().size())) + "\n" + script;
  }

  private static Optional<String> input(Content input) {
    String shown = input.shown();
    return shown.isEmpty() ? Optional.empty() : Optional.of(shown);
  }

  /// Converts the edits, and merges consecutive settings into one change.
  private List<SlideLine.Place> places(List<EditFile.Edit> edits) {
    var places = new ArrayList<SlideLine.Place>();
    var settings = new ArrayList<String>();
    for (EditFile.Edit edit : edits) {
      switch (edit) {
        case EditFile.Setting setting ->
            settings.add(setting.key() + setting.separator() + setting.value());
        case EditFile.Block block -> {
          flush(settings, places);
          places.add(new SlideLine.Place(where(block), block.text()));
        }
        case EditFile.LastBlock block -> {
          flush(settings, places);
          places.add(
              new SlideLine.Place(texts.format(Message.of("slide.edit.at-end")), block.text()));
        }
        case EditFile.Unset unset -> settings.add("#" + unset.key());
        case EditFile.Words more -> {
          flush(settings, places);
          places.add(
              new SlideLine.Place(
                  texts.format(Message.of("slide.edit.words", "[" + more.section() + "]")),
                  more.key() + "=" + String.join(" ", more.words())));
        }
      }
    }
    flush(settings, places);
    return places;
  }

  private void flush(List<String> settings, List<SlideLine.Place> places) {
    if (!settings.isEmpty()) {
      String where = texts.format(Message.of("slide.edit.settings"));
      places.add(new SlideLine.Place(where, String.join("\n", settings)));
      settings.clear();
    }
  }

  private String where(EditFile.Block block) {
    return texts.format(
        block.beforeLine().isEmpty()
            ? Message.of("slide.edit.at-end")
            : Message.of("slide.edit.before", block.beforeLine()));
  }
}
