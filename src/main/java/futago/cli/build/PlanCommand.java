package futago.cli.build;

import futago.cli.ask.FullScriptOption;
import futago.cli.ask.PlatformOption;
import futago.cli.ask.SpecFile;
import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.command.Secret;
import futago.engine.Plan;
import futago.operation.PlanningException;
import futago.operation.build.FencingSecrets;
import futago.operation.build.IncompatibleSpecException;
import futago.operation.build.Plans;
import futago.platform.Platforms;
import futago.slide.PlanJson;
import futago.slide.ScriptExport;
import futago.slide.SlideText;
import futago.slide.Slides;
import futago.spec.ClusterSpec;
import futago.spec.PlatformName;
import futago.stage.PlanInput;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `futago plan`: shows every step's commands and files. Contacts no node and asks for no secret.
@Command
public final class PlanCommand implements Callable<Integer> {
  private final Cli cli;

  @Mixin private final SpecFile file = new SpecFile();

  @Mixin private final PlatformOption platform = new PlatformOption();

  @Mixin private final FullScriptOption fullScripts = new FullScriptOption();

  @Option(names = "--json", descriptionKey = "json")
  private boolean json;

  @Option(names = "--script", paramLabel = "DIR", descriptionKey = "script")
  private Optional<Path> scripts = Optional.empty();

  public PlanCommand(Cli cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() throws CliFailure, PlanningException, IOException {
    Optional<PlatformName> asked = platform.platform();
    ClusterSpec spec = file.read(cli);
    Plan plan = plan(spec, asked.or(spec::platform));
    if (scripts.isPresent()) {
      write(plan, scripts.get());
    } else if (json) {
      cli.out(PlanJson.of(plan, cli.texts()));
    } else {
      new SlideText(cli.texts(), fullScripts.wanted())
          .lines(Slides.of(plan, cli.texts()))
          .forEach(cli::out);
    }
    return ExitStatus.DONE;
  }

  private static Plan plan(ClusterSpec spec, Optional<PlatformName> platform)
      throws CliFailure, PlanningException {
    PlatformName name =
        platform.orElseThrow(() ->
            new CliFailure(ExitStatus.BAD_INPUT, "cli.platform.missing", PlatformOption.all()));
    IncompatibleSpecException.requireCompatible(spec, name);
    // Dummy secrets are enough, because secrets are never shown.
    return Plans.installation(
        new PlanInput(
            spec,
            spec.firstNode(),
            Platforms.planned(name, spec),
            PlanInput.Secrets.fresh(Secret.random(16))
                .withFenceDevices(FencingSecrets.placeholders(spec))));
  }

  private void write(Plan plan, Path directory) throws CliFailure, IOException {
    try {
      List<Path> files = ScriptExport.write(plan, cli.texts(), directory);
      cli.out(
          cli.text(
              "cli.script.written", Integer.toString(files.size()), files.getFirst().toString()));
    } catch (ScriptExport.ForeignFilesException e) {
      throw new CliFailure(
          ExitStatus.REFUSED,
          "cli.script.foreign",
          e.files().stream().map(Path::toString).collect(Collectors.joining(", ")));
    }
  }
}
