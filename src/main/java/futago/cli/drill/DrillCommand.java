package futago.cli.drill;

import futago.cli.ask.HostKeyOption;
import futago.cli.ask.LockOption;
import futago.cli.ask.PlatformOption;
import futago.cli.ask.SpecFile;
import futago.cli.ask.TimeSpan;
import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cli.operations.BackupCommand;
import futago.cli.plan.ConfirmOptions;
import futago.cli.plan.Consent;
import futago.cli.plan.OperationRunner;
import futago.cli.plan.PlanOptions;
import futago.operation.backup.RestoreDrill;
import futago.operation.drill.Drill;
import futago.operation.drill.DrillOptions;
import futago.operation.drill.DrillText;
import futago.spec.ClusterSpec;
import futago.spec.ExampleSpec;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `futago drill`: states the expected outcome of a fault, injects the fault and measures the
/// result.
@Command
public final class DrillCommand implements Callable<Integer> {
  private static final String ALL = "all";

  /// The restore drill is not a {@link Drill}: it injects no fault, interrupts nothing and needs no
  /// client.
  private static final String RESTORE = "restore";

  private final Cli cli;

  @Parameters(
      arity = "0..2",
      paramLabel = "cluster.json DRILL",
      hideParamSyntax = true,
      descriptionKey = "drill-what")
  private List<String> words = List.of();

  @Option(names = "--list", descriptionKey = "drill-list")
  private boolean list;

  @Option(names = "--demo", descriptionKey = "drill-demo")
  private boolean demo;

  @Mixin private final PlatformOption platform = new PlatformOption();

  @Option(names = "--lab", paramLabel = "NAME", descriptionKey = "drill-lab")
  private Optional<String> lab = Optional.empty();

  @Option(names = "--count", paramLabel = "N", descriptionKey = "drill-count")
  private Optional<Integer> count = Optional.empty();

  @Mixin private final ConfirmOptions confirmations = new ConfirmOptions();

  @Option(names = "--stay", descriptionKey = "drill-stay")
  private boolean stay;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      descriptionKey = "drill-timeout",
      converter = TimeSpan.class)
  private Duration timeout = DrillOptions.DEFAULT.timeout();

  @Option(names = "--json", descriptionKey = "drill-json")
  private boolean json;

  @Option(names = "--dry-run", descriptionKey = "dry-run")
  private boolean dryRun;

  @Mixin private final LockOption lock = new LockOption();
  @Mixin private final HostKeyOption hostKeys = new HostKeyOption();

  public DrillCommand(Cli cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() throws Exception {
    if (list) {
      show();
      return ExitStatus.DONE;
    }
    int names = demo ? 1 : 2;
    if (words.size() != names) {
      throw new CliFailure(ExitStatus.BAD_INPUT, "cli.drill.what", ids());
    }
    if (!demo && words.getLast().equals(RESTORE)) {
      return restoreDrill(SpecFile.of(words.getFirst()));
    }
    ClusterSpec spec =
        demo ? ExampleSpec.of(platform.platform()) : SpecFile.of(words.getFirst()).read(cli);
    List<Drill> drills = chosen(words.getLast(), spec);
    var settings =
        new DrillSettings(confirmations.consent(), stay, timeout, json, dryRun, lock.breakLock());
    if (demo) {
      return new DrillDemo(cli, settings, platform.platform()).run(drills);
    }
    return new DrillSite(cli, settings, lab, hostKeys.accept()).run(spec, drills);
  }

  private int restoreDrill(SpecFile file) throws Exception {
    PlanOptions options =
        PlanOptions.of(hostKeys.accept(), json, dryRun, lock)
            .resumedBy("futago drill " + file.typed() + " " + RESTORE);
    try (OperationRunner runner = BackupCommand.connect(cli, file.read(cli), options)) {
      return runner.run(new RestoreDrill(), Consent.given());
    }
  }

  private void show() throws IOException {
    var text = new DrillText(cli.texts()::format);
    for (Drill drill : Drill.values()) {
      String mark = drill.endangersData() ? " " + cli.text("cli.drill.risky") : "";
      cli.out(cli.style().warning(drill.id()) + "  " + cli.texts().format(drill.title()) + mark);
      text.expected(drill).forEach(line -> cli.out("    " + line));
    }
    cli.out(cli.style().warning(RESTORE) + "  " + cli.text("step.backup.drill.title"));
    cli.out("    " + cli.text("step.backup.drill.why"));
  }

  /// Returns the named drills in the given order, repeated or truncated to `--count` runs.
  private List<Drill> chosen(String typed, ClusterSpec spec) throws CliFailure {
    var drills = new ArrayList<Drill>();
    for (String name : typed.equals(ALL) ? List.<String>of() : List.of(typed.split(",", -1))) {
      drills.add(
          Drill.named(name)
              .orElseThrow(
                  () -> new CliFailure(ExitStatus.BAD_INPUT, "cli.drill.unknown", name, ids())));
    }
    List<Drill> once = typed.equals(ALL) ? Drill.suiting(spec) : drills;
    int wanted = count.orElse(once.size());
    if (wanted < 1) {
      throw new CliFailure(ExitStatus.BAD_INPUT, "cli.drill.count");
    }
    var all = new ArrayList<Drill>();
    while (all.size() < wanted) {
      all.add(once.get(all.size() % once.size()));
    }
    return all;
  }

  private static String ids() {
    return String.join(", ", Arrays.stream(Drill.values()).map(Drill::id).toList());
  }
}
