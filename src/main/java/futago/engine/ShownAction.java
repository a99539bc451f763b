package futago.engine;

import futago.command.Action;
import futago.command.Brief;
import futago.command.EditFile;
import futago.command.OnlyIf;
import futago.command.Reboot;
import futago.command.Run;
import futago.command.Shell;
import futago.command.WaitFor;
import futago.command.WriteFile;
import futago.text.Message;
import java.util.Optional;

/// The form of an action that is displayed and journaled. It contains no file contents or secrets.
public sealed interface ShownAction {
  /// A command.
  ///
  /// @param user the account that runs the command on the node
  /// @param line the command line, quoted for a shell
  /// @param brief a short equivalent, if the command is a long script
  record Command(String user, String line, Optional<String> brief) implements ShownAction {
    /// Creates a command that needs no short equivalent.
    public Command(String user, String line) {
      this(user, line, Optional.empty());
    }

    /// Returns the short equivalent if there is one, otherwise the command line.
    public String shown() {
      return brief.orElse(line);
    }
  }

  /// Writing a complete file.
  record Write(String path) implements ShownAction {}

  /// Editing lines of a file.
  record Edit(String path) implements ShownAction {}

  /// Waiting for a condition.
  record Wait(Message what) implements ShownAction {}

  /// Testing a condition that guards further actions.
  record Condition(Message condition) implements ShownAction {}

  static ShownAction of(Action action) {
    return switch (action) {
      case Run run ->
          new Command(run.user(), Shell.quote(run.argv()), run.brief().map(Brief::line));
      case WriteFile file -> new Write(file.path());
      case EditFile file -> new Edit(file.path());
      case Reboot reboot -> of(reboot.command());
      case WaitFor wait -> new Wait(wait.what());
      case OnlyIf onlyIf -> new Condition(onlyIf.condition());
    };
  }
}
