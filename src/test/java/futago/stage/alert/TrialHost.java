package futago.stage.alert;

import futago.command.LocalShell;
import futago.command.Run;
import futago.remote.CommandResult;
import futago.remote.LocalNode;
import futago.remote.OutputListener;
import futago.remote.RemoteNode;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;

/// A host that runs the commands of a test alert in a local shell, with the real curl.
///
/// @param run the directory that replaces `/run`
/// @param edit changes each argument, to simulate other hosts
public record TrialHost(String name, Path run, UnaryOperator<String> edit) implements RemoteNode {
  @Override
  public CommandResult run(Run command, OutputListener output) {
    List<String> argv =
        command.argv().stream()
            .map(word -> edit.apply(word.replace("/run/futago.", run + "/futago.")))
            .toList();
    return new LocalNode(name, new LocalShell("sh", run))
        .run(Run.asRoot(argv).withInput(command.input()), output);
  }

  @Override
  public void close() {}
}
