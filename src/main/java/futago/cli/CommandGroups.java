package futago.cli;

import futago.text.Message;
import futago.text.Texts;
import java.util.LinkedHashMap;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.UsageMessageSpec;

/// Lists the commands of `futago --help` by task.
final class CommandGroups {
  private record Group(Message heading, List<String> commands) {}

  private static final List<Group> GROUPS =
      List.of(
          new Group(
              Message.of("cli.group.start"), List.of("demo", "init", "check", "apply", "status")),
          new Group(Message.of("cli.group.use"), List.of("database", "login", "activity")),
          new Group(
              Message.of("cli.group.data"), List.of("import", "backup", "backups", "restore")),
          new Group(
              Message.of("cli.group.monitor"),
              List.of("history", "alerts", "report", "verify-disks")),
          new Group(
              Message.of("cli.group.operate"),
              List.of("switchover", "standby", "online", "maintenance", "stop", "start")),
          new Group(
              Message.of("cli.group.maintain"),
              List.of("update", "upgrade", "grow", "replace-node", "remove")),
          new Group(
              Message.of("cli.group.recover"),
              List.of(
                  "cleanup", "reconnect", "make-room", "repair", "serve-old-data", "recover-spec")),
          new Group(Message.of("cli.group.practice"), List.of("lab", "drill", "probe")),
          new Group(
              Message.of("cli.group.reference"),
              List.of("plan", "schema", "completion", "manual")));

  private CommandGroups() {}

  /// Returns all commands, in the order of the help.
  static List<String> names() {
    return GROUPS.stream().flatMap(group -> group.commands().stream()).toList();
  }

  /// Replaces the list of commands in the help of the root command, which must have all of them.
  static void install(CommandLine root, Texts texts) {
    var sections = root.getHelpSectionMap();
    sections.remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
    sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, help -> render(help, texts));
  }

  private static String render(Help help, Texts texts) {
    var text = new StringBuilder();
    for (Group group : GROUPS) {
      var commands = new LinkedHashMap<String, Help>();
      group.commands().forEach(name -> commands.put(name, help.subcommands().get(name)));
      text.append(help.createHeading("%n%s:%n", texts.format(group.heading())));
      text.append(help.commandList(commands));
    }
    return text.toString();
  }
}
