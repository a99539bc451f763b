package futago.slide;

import futago.command.Action;
import futago.command.Content;
import futago.command.EditFile;
import futago.command.OnlyIf;
import futago.command.Reboot;
import futago.command.Run;
import futago.command.WaitFor;
import futago.command.WriteFile;
import futago.spec.FenceSecretMask;
import futago.text.Texts;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Renders actions as JSON. Secrets are masked.
public record ActionJson(FenceSecretMask mask, Texts texts) {
  /// Appends one object for each action.
  public void addTo(ArrayNode array, List<? extends Action> actions) {
    mask.actions(actions).forEach(action -> action(array.addObject(), action));
  }

  private void action(ObjectNode json, Action action) {
    switch (action) {
      case Run run -> command(json.put("kind", "run"), run);
      case WriteFile file -> {
        json.put("kind", "write-file")
            .put("path", file.path())
            .put("owner", file.mode().owner())
            .put("mode", file.mode().octal());
        content(json, "content", file.content());
      }
      case EditFile edit -> {
        json.put("kind", "edit-file").put("path", edit.path()).put("create", edit.create());
        ArrayNode edits = json.putArray("edits");
        edit.edits().forEach(change -> change(edits.addObject(), change));
      }
      case Reboot reboot -> {
        json.put("kind", "reboot");
        seconds(json, "deadlineSeconds", reboot.timeout());
        command(json.putObject("command"), reboot.command());
      }
      case WaitFor wait -> {
        json.put("kind", "wait-for").put("what", texts.format(wait.what()));
        seconds(json, "deadlineSeconds", wait.timeout());
        seconds(json, "pauseSeconds", wait.pause());
        command(json.putObject("look"), wait.probe());
      }
      case OnlyIf only -> {
        json.put("kind", "only-if").put("condition", texts.format(only.condition()));
        command(json.putObject("test"), only.test());
        addTo(json.putArray("then"), only.then());
      }
    }
  }

  private static void change(ObjectNode json, EditFile.Edit edit) {
    switch (edit) {
      case EditFile.Block block ->
          json.put("kind", "block")
              .put("name", block.name())
              .put("text", block.text())
              .put("beforeLine", block.beforeLine());
      case EditFile.LastBlock block ->
          json.put("kind", "lastBlock").put("name", block.name()).put("text", block.text());
      case EditFile.Unset unset -> json.put("kind", "unset").put("key", unset.key());
      case EditFile.Setting setting ->
          json.put("kind", "setting")
              .put("key", setting.key())
              .put("separator", setting.separator())
              .put("value", setting.value());
      case EditFile.Words more -> {
        json.put("kind", "words").put("section", more.section()).put("key", more.key());
        ArrayNode words = json.putArray("words");
        more.words().forEach(words::add);
      }
    }
  }

  private static void command(ObjectNode json, Run run) {
    ArrayNode argv = json.putArray("argv");
    run.argv().forEach(argv::add);
    json.put("user", run.user());
    seconds(json, "deadlineSeconds", run.timeout());
    ArrayNode statuses = json.putArray("succeedsWith");
    run.succeedsWith().stream().sorted().forEach(statuses::add);
    if (!run.input().equals(Content.none())) {
      content(json, "input", run.input());
    }
  }

  private static void content(ObjectNode json, String name, Content content) {
    switch (content) {
      case Content.Text text -> json.put(name, text.text());
      case Content.Confidential _ -> json.put(name, content.shown()).put("secret", true);
      case Content.LocalFile local -> json.put(name + "From", local.file().toString());
      case Content.HostFile file -> json.put(name + "From", file.host() + ":" + file.path());
    }
  }

  private static void seconds(ObjectNode json, String name, Duration duration) {
    json.put(name, duration.toMillis() / 1000.0);
  }
}
