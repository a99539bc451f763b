package futago.cli.operations;

import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cli.plan.OperationOptions;
import futago.cli.plan.OperationRunner;
import futago.command.Shell;
import futago.operation.importing.Import;
import futago.operation.importing.ImportFindings;
import futago.operation.importing.ImportRequest;
import futago.operation.importing.ImportRequest.Choice;
import futago.operation.importing.ImportRequest.Mode;
import futago.operation.importing.catalog.Exclusions;
import futago.operation.importing.source.ServerUri;
import futago.text.TerminalText;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// `futago import`: moves existing databases into the cluster, from a server or from a dump file.
@Command
public final class ImportCommand implements Callable<Integer> {
  private final Cli cli;

  @Mixin private final OperationOptions options = new OperationOptions();

  @Option(names = "--from", paramLabel = "SOURCE", required = true, descriptionKey = "import-from")
  private String from = "";

  @Option(names = "--database", paramLabel = "NAME", descriptionKey = "import-database")
  private List<String> databases = List.of();

  @Option(names = "--as", paramLabel = "NAME", descriptionKey = "import-as")
  private Optional<String> newName = Optional.empty();

  @Option(names = "--exclude-schema", paramLabel = "NAME", descriptionKey = "import-exclude-schema")
  private List<String> excludedSchemas = List.of();

  @Option(
      names = "--exclude-extension",
      paramLabel = "NAME",
      descriptionKey = "import-exclude-extension")
  private List<String> excludedExtensions = List.of();

  @Option(names = "--check", descriptionKey = "import-check")
  private boolean check;

  @Option(names = "--rehearse", descriptionKey = "import-rehearse")
  private boolean rehearse;

  @Option(names = "--cancel", descriptionKey = "import-cancel")
  private boolean cancel;

  @Option(names = "--locale", paramLabel = "LOCALE", descriptionKey = "import-locale")
  private Optional<String> locale = Optional.empty();

  @Option(names = "--keep-unlogged", descriptionKey = "import-keep-unlogged")
  private boolean keepUnlogged;

  @Option(names = "--drop-oids", descriptionKey = "import-drop-oids")
  private boolean dropOids;

  @Option(names = "--writable", descriptionKey = "import-writable")
  private boolean writable;

  @Option(names = "--writers-stopped", descriptionKey = "import-writers-stopped")
  private boolean writersStopped;

  @Spec private CommandSpec command;

  public ImportCommand(Cli cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() throws Exception {
    ImportRequest request =
        new ImportRequest.Typed(
                from,
                Optional.empty(),
                databases,
                newName,
                locale,
                choices(),
                new Exclusions(excludedSchemas, excludedExtensions))
            .validate(mode(), cli.context().home());
    if (request.source() instanceof ServerUri uri && uri.password().isPresent()) {
      cli.report("cli.import.password-in-uri");
    }
    List<String> arguments = command.root().commandLine().getParseResult().originalArgs();
    options.resumedBy(
        "futago " + Shell.quote(arguments.stream().map(ServerUri::withoutPassword).toList()));
    try (var runner = new OperationRunner(cli, options);
        var operation = new Import(request)) {
      try {
        return runner.run(operation, options.consent());
      } finally {
        if (check && options.json()) {
          printAsJson(operation.findings());
        }
      }
    }
  }

  private Mode mode() throws CliFailure {
    if (Stream.of(check, rehearse, cancel).filter(given -> given).count() > 1) {
      throw new CliFailure(ExitStatus.BAD_INPUT, "cli.import.one-mode");
    }
    if (check || rehearse) {
      return check ? Mode.CHECK : Mode.REHEARSE;
    }
    return cancel ? Mode.CANCEL : Mode.MOVE;
  }

  private Set<Choice> choices() {
    Map<Choice, Boolean> given =
        Map.of(
            Choice.KEEP_UNLOGGED,
            keepUnlogged,
            Choice.DROP_OIDS,
            dropOids,
            Choice.WRITABLE,
            writable,
            Choice.WRITERS_STOPPED,
            writersStopped);
    return given.keySet().stream().filter(given::get).collect(Collectors.toSet());
  }

  private void printAsJson(ImportFindings findings) {
    ObjectNode json = JsonMapper.shared().createObjectNode();
    ArrayNode list = json.putArray("findings");
    for (ImportFindings.Entry finding : findings.all()) {
      list.addObject()
          .put("severity", finding.severity().name().toLowerCase(Locale.ROOT))
          .put("key", finding.message().key())
          .put("text", cli.texts().format(finding.message()));
    }
    cli.out(TerminalText.json(json.toString()));
  }
}
