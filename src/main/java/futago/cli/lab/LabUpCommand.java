package futago.cli.lab;

import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.practice.lab.Lab;
import futago.practice.lab.LabException;
import futago.practice.lab.LabNetwork;
import futago.practice.lab.LabSettings;
import futago.practice.lab.MachineType;
import futago.practice.lab.Suite;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `futago lab up`: starts a practice lab and prints the next steps.
@Command
final class LabUpCommand implements Callable<Integer> {
  private final Cli cli;

  @Mixin private final LabOption option = new LabOption();

  @Option(names = "--suite", paramLabel = "SUITE", descriptionKey = "suite")
  private Optional<String> suite = Optional.empty();

  @Option(
      names = "--nodes",
      paramLabel = "NAME,NAME",
      split = ",",
      hideParamSyntax = true,
      descriptionKey = "nodes")
  private List<String> nodes = List.of();

  @Option(names = "--network", paramLabel = "A.B.C.0/24", descriptionKey = "network")
  private Optional<String> network = Optional.empty();

  @Option(names = "--memory", paramLabel = "MiB", descriptionKey = "memory")
  private Optional<Integer> memory = Optional.empty();

  @Option(names = "--disk", paramLabel = "MiB", descriptionKey = "disk")
  private Optional<Integer> disk = Optional.empty();

  @Option(names = "--mirror", paramLabel = "URL", descriptionKey = "mirror")
  private Optional<String> mirror = Optional.empty();

  @Option(names = "--machine", paramLabel = "MACHINE", descriptionKey = "machine")
  private Optional<String> machine = Optional.empty();

  @Option(names = "--witness", descriptionKey = "witness")
  private boolean witness;

  @Option(names = "--services", descriptionKey = "lab-services")
  private boolean services;

  @Option(names = "--old-server", descriptionKey = "lab-old-server")
  private boolean oldServer;

  LabUpCommand(Cli cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() throws Exception {
    Lab lab = hasSettings() ? wanted() : option.lab(cli);
    return new AsRoot(cli, lab).bringUp(() -> bringUp(lab));
  }

  private int bringUp(Lab lab) throws LabException, InterruptedException {
    Path spec = lab.up();
    var extras = new ArrayList<String>();
    // Labs created by an older Futago do not have this file.
    if (Files.exists(lab.files().protectedJson())) {
      extras.add(cli.text("cli.lab.protected", lab.files().protectedJson().toString()));
    }
    if (witness) {
      extras.add(cli.text("cli.lab.witness", lab.addWitness().toString()));
    }
    if (services) {
      extras.add(cli.text("cli.lab.services", lab.addServices().toString()));
      extras.add(
          cli.text("cli.lab.recommended", lab.files().recommendedJson().toString(), nameOption()));
    }
    if (oldServer) {
      extras.add(cli.text("cli.lab.old-server", lab.addOldServer(), Lab.OLD_SERVER_PASSWORD));
    }
    cli.out(cli.text("cli.lab.up", option.name(), spec.toString(), nameOption(), first(lab)));
    extras.forEach(cli::out);
    return ExitStatus.DONE;
  }

  /// Whether any setting was given. If not, an existing lab keeps its settings.
  private boolean hasSettings() {
    return suite.isPresent()
        || !nodes.isEmpty()
        || network.isPresent()
        || memory.isPresent()
        || disk.isPresent()
        || mirror.isPresent()
        || machine.isPresent();
  }

  /// An existing lab keeps its release, which might have been the default when it was created.
  private Lab wanted() throws CliFailure, LabException {
    LabSettings usual = LabSettings.defaults(option.name());
    return Lab.of(
        new LabSettings(
            option.name(),
            suite.isPresent() ? suite(suite.get()) : option.lab(cli).settings().suite(),
            nodes.isEmpty() ? usual.nodeNames() : nodes,
            network.isPresent() ? network(network.get()) : usual.network(),
            memory.orElse(usual.memoryMiB()),
            disk.orElse(usual.dataDiskMiB()),
            mirror,
            machine.isPresent() ? Optional.of(machine(machine.get())) : Optional.empty()),
        LabOption.home(cli),
        message -> cli.out(cli.texts().format(message)));
  }

  private static Suite suite(String name) throws CliFailure {
    return Suite.of(name)
        .orElseThrow(() ->
            new CliFailure(
                ExitStatus.BAD_INPUT,
                "cli.lab.suite",
                name,
                Arrays.stream(Suite.values())
                    .map(Suite::codename)
                    .collect(Collectors.joining(", "))));
  }

  private static MachineType machine(String name) throws CliFailure {
    return MachineType.of(name)
        .orElseThrow(() ->
            new CliFailure(
                ExitStatus.BAD_INPUT,
                "cli.lab.machine",
                name,
                Arrays.stream(MachineType.values())
                    .map(MachineType::id)
                    .collect(Collectors.joining(", "))));
  }

  private static LabNetwork network(String cidr) throws CliFailure {
    return LabNetwork.parse(cidr)
        .orElseThrow(() -> new CliFailure(ExitStatus.BAD_INPUT, "cli.lab.network", cidr));
  }

  private String nameOption() {
    return option.name().equals(LabSettings.DEFAULT_NAME) ? "" : " --name " + option.name();
  }

  private static String first(Lab lab) {
    return lab.settings().nodeNames().getFirst();
  }
}
