package futago.cli.operations;

import futago.cli.context.Cli;
import futago.cli.context.ExitStatus;
import futago.cli.plan.OperationOptions;
import futago.cli.plan.OperationRunner;
import futago.operation.Proposal;
import futago.operation.action.ActionOperation;
import futago.operation.action.ActionRequest;
import futago.operation.action.ActionRequest.Cleanup;
import futago.operation.action.ActionRequest.Maintenance;
import futago.operation.action.ActionRequest.MakeRoom;
import futago.operation.action.ActionRequest.Online;
import futago.operation.action.ActionRequest.Reconnect;
import futago.operation.action.ActionRequest.Repair;
import futago.operation.action.ActionRequest.ServeOldData;
import futago.operation.action.ActionRequest.Standby;
import futago.operation.action.ActionRequest.Switchover;
import futago.operation.action.SwitchoverDowntime;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/// Defines the commands that act on a running cluster. They share their options, and differ in
/// their own argument and the {@link ActionRequest} that it maps to.
public final class ActionSubcommands {
  private ActionSubcommands() {}

  /// `futago maintenance on|off`.
  private enum Wanted {
    ON,
    OFF;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// Returns the commands by name.
  public static Map<String, Function<Cli, Object>> all() {
    var all = new LinkedHashMap<String, Function<Cli, Object>>();
    all.put("switchover", cli -> asked(cli, option("--to", "to"), Switchover::new));
    all.put("standby", cli -> asked(cli, node(), node -> new Standby(node.orElseThrow())));
    all.put("online", cli -> asked(cli, node(), node -> new Online(node.orElseThrow())));
    all.put(
        "cleanup",
        cli -> asked(cli, positional("RESOURCE", "resource", "0..1", String.class), Cleanup::new));
    all.put(
        "maintenance",
        cli ->
            asked(
                cli,
                positional("on|off", "on-off", "1", Wanted.class),
                wanted -> new Maintenance(wanted.equals(Optional.of("on")))));
    all.put("reconnect", cli -> command(cli, Optional.empty(), _ -> new Reconnect()));
    all.put("make-room", cli -> command(cli, Optional.empty(), _ -> new MakeRoom()));
    all.put("repair", ActionSubcommands::repair);
    all.put(
        "serve-old-data",
        cli ->
            typed(
                new SideChoice(
                    cli,
                    new SideChoice.Questions(
                        "cli.serve.type-name", "cli.serve.unnamed", "cli.serve.confirm"),
                    ServeOldData::new,
                    plan -> plan instanceof Proposal.Ready),
                option("--on", "serve-on")));
    return all;
  }

  private static CommandSpec repair(Cli cli) {
    OptionSpec save =
        OptionSpec.builder("--save").descriptionKey("repair-save").type(boolean.class).build();
    var choice =
        new SideChoice(
            cli,
            new SideChoice.Questions(
                "cli.repair.type-name", "cli.repair.unnamed", "cli.repair.confirm"),
            victim -> new Repair(victim, Boolean.TRUE.equals(save.getValue())),
            plan -> !(plan instanceof Proposal.NothingToDo));
    return typed(choice, option("--discard", "discard")).addOption(save);
  }

  private static ArgSpec node() {
    return positional("NODE", "node", "1", String.class);
  }

  private static ArgSpec positional(String label, String key, String arity, Class<?> type) {
    return PositionalParamSpec.builder()
        .index("1")
        .arity(arity)
        .required(arity.equals("1"))
        .paramLabel(label)
        .descriptionKey(key)
        .type(type)
        .build();
  }

  private static OptionSpec option(String name, String key) {
    return OptionSpec.builder(name)
        .paramLabel("NODE")
        .descriptionKey(key)
        .type(String.class)
        .build();
  }

  /// Builds a command that asks for a yes/no confirmation.
  private static CommandSpec asked(
      Cli cli, ArgSpec argument, Function<Optional<String>, ActionRequest> request) {
    return command(cli, Optional.of(argument), request);
  }

  private static CommandSpec command(
      Cli cli, Optional<ArgSpec> argument, Function<Optional<String>, ActionRequest> request) {
    var options = new OperationOptions();
    Callable<Integer> call =
        () -> {
          try (var runner = new OperationRunner(cli, options)) {
            ActionRequest requested = request.apply(argument.flatMap(ActionSubcommands::value));
            Instant start = runner.cluster().clock().instant();
            int status =
                runner.showingCommands().run(new ActionOperation(requested), options.consent());
            boolean isMove = requested instanceof Switchover || requested instanceof Standby;
            if (isMove && status == ExitStatus.DONE && !options.dryRun()) {
              SwitchoverDowntime.read(runner.cluster(), start).ifPresent(runner::print);
            }
            return status;
          }
        };
    CommandSpec command = with(call, options);
    argument.ifPresent(command::add);
    return command;
  }

  /// Builds a command that is confirmed by typing a node name.
  private static CommandSpec typed(SideChoice choice, OptionSpec named) {
    var options = new OperationOptions();
    return with(() -> choice.execute(options, value(named)), options).addOption(named);
  }

  private static CommandSpec with(Callable<Integer> call, OperationOptions options) {
    return options.addTo(CommandSpec.wrapWithoutInspection(call));
  }

  private static Optional<String> value(ArgSpec argument) {
    return Optional.ofNullable(argument.getValue()).map(Object::toString);
  }
}
