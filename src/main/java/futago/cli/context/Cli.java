package futago.cli.context;

import futago.cli.progress.Style;
import futago.local.Folders;
import futago.manual.Manual;
import futago.manual.ManualSection;
import futago.text.FileErrors;
import futago.text.Message;
import futago.text.Texts;
import java.io.IOException;

/// One CLI invocation: its environment, language and output style.
///
/// @param context the process environment
/// @param texts the messages in the user's language
/// @param style the colors for standard output; standard error is never colored, because there is
///   no way to detect whether it is a terminal
public record Cli(CliContext context, Texts texts, Style style) {
  /// Formats a message in the user's language.
  public String text(String key, Object... arguments) {
    return texts.format(Message.of(key, arguments));
  }

  /// Prints a line to standard output.
  public void out(String line) {
    context.out().println(line);
  }

  /// Prints a line to standard error.
  public void err(String line) {
    context.err().println(line);
  }

  /// Formats a message and prints it to standard error.
  public void report(String key, Object... arguments) {
    err(text(key, arguments));
  }

  /// Prints a failure to standard error and returns its exit status.
  public int fail(CliFailure failure) {
    for (CliError error : failure.errors()) {
      err("futago: " + texts.format(error.what()));
      error.remedy().ifPresent(remedy -> err("  " + texts.format(remedy)));
    }
    failure.errors().stream()
        .filter(error -> error.remedy().isPresent())
        .findFirst()
        .ifPresent(error -> referTo(ManualSection.about(error.what())));
    return failure.status();
  }

  /// Tells a person at a terminal where the manual has this section.
  public void referTo(ManualSection section) {
    if (context.screen().isEmpty()) {
      return;
    }
    var folders = new Folders(context.environment(), context.home());
    try {
      report("manual.location", new Manual(folders, texts.locale()).location(section));
    } catch (IOException e) {
      report("manual.unwritable", folders.cache().toString(), FileErrors.reason(e));
    }
  }
}
