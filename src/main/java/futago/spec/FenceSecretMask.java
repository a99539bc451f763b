package futago.spec;

import futago.command.Action;
import futago.command.Content;
import futago.command.EditFile;
import futago.command.OnlyIf;
import futago.command.Reboot;
import futago.command.Run;
import futago.command.Secret;
import futago.command.WaitFor;
import futago.command.WriteFile;
import java.util.List;

/// Masks the secrets among a cluster's fence options. Unlike other secrets, they are part of
/// ordinary commands and files, so every display of a plan must pass through this class.
public record FenceSecretMask(List<FencingSpec> devices) {
  public static FenceSecretMask of(ClusterSpec spec) {
    return new FenceSecretMask(
        spec.nodes().stream().flatMap(node -> node.fencing().stream()).toList());
  }

  public List<Secret> secrets() {
    return devices.stream().flatMap(device -> device.secretValues().stream()).toList();
  }

  public String text(String text) {
    String masked = text;
    for (FencingSpec device : devices) {
      masked = device.mask(masked);
    }
    return masked;
  }

  /// Returns copies for display, which must not be run.
  public List<Action> actions(List<? extends Action> actions) {
    return actions.stream().map(this::action).toList();
  }

  private Action action(Action action) {
    return switch (action) {
      case Run run -> run(run);
      case WriteFile file ->
          new WriteFile(file.path(), content(file.content()), file.mode(), file.validator());
      case OnlyIf only -> new OnlyIf(only.condition(), run(only.test()), actions(only.then()));
      case EditFile _, Reboot _, WaitFor _ -> action;
    };
  }

  private Run run(Run run) {
    return new Run(
        run.argv().stream().map(this::text).toList(),
        run.user(),
        content(run.input()),
        run.succeedsWith(),
        run.timeout(),
        run.attempts(),
        run.brief(),
        run.output());
  }

  private Content content(Content content) {
    return content instanceof Content.Text(String text) ? new Content.Text(text(text)) : content;
  }
}
