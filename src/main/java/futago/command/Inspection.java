package futago.command;

import java.util.List;

/// A read-only command whose output shows a result, as `crm_mon` does on the slides.
///
/// @param display the command as a person would type it

public record Inspection(String display, Run command) {
  /// Creates an inspection that root runs exactly as it is displayed.
  public static Inspection of(String... argv) {
    return new Inspection(Shell.quote(List.of(argv)), Run.asRoot(argv));
  }

  /// Returns what to type in a root shell.
  public String asRoot() {
    return command.user().equals("root")
        ? display
        : "su - %s -c \"%s\"".formatted(command.user(), display);
  }
}
