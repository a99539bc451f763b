package futago.cli.lab;

import futago.cli.context.Cli;
import futago.cli.context.ExitStatus;
import futago.practice.lab.Lab;
import futago.practice.lab.LabStatus;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `futago lab status`: shows the state of one lab or of all labs.
@Command
final class LabStatusCommand implements Callable<Integer> {
  private final Cli cli;

  @Option(names = "--name", paramLabel = "NAME", descriptionKey = "lab-name-or-all")
  private Optional<String> name = Optional.empty();

  LabStatusCommand(Cli cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() throws Exception {
    List<String> names = name.isPresent() ? List.of(name.get()) : LabOption.home(cli).labs();
    if (names.isEmpty()) {
      cli.out(cli.text("cli.lab.none"));
    }
    int worst = ExitStatus.DONE;
    for (String each : names) {
      Lab lab = Lab.named(each, LabOption.home(cli), _ -> {});
      List<String> more = name.isPresent() ? List.of() : List.of("--name", each);
      worst = Math.max(worst, new AsRoot(cli, lab).run(() -> print(lab.status()), more));
    }
    return worst;
  }

  private int print(LabStatus lab) {
    cli.out(
        cli.style().bold(lab.name())
            + "  "
            + cli.text(lab.namespace().isPresent() ? "cli.lab.is-up" : "cli.lab.is-down"));
    for (LabStatus.Node node : lab.nodes()) {
      cli.out("  " + node.name() + "  " + node.address() + "  " + cli.text(state(node)));
    }
    lab.clusterJson().ifPresent(spec -> cli.out("  " + spec));
    return ExitStatus.DONE;
  }

  private static String state(LabStatus.Node node) {
    if (!node.on()) {
      return "cli.lab.node-off";
    }
    if (!node.connected()) {
      return "cli.lab.node-unplugged";
    }
    return node.reachable() ? "cli.lab.node-up" : "cli.lab.node-silent";
  }
}
