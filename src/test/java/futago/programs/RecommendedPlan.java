package futago.programs;

import futago.command.Action;
import futago.command.EditFile;
import futago.command.FileScripts;
import futago.command.OnlyIf;
import futago.command.Probe;
import futago.command.Reboot;
import futago.command.Run;
import futago.command.Secret;
import futago.command.Shell;
import futago.command.WaitFor;
import futago.command.WriteFile;
import futago.engine.Plan;
import futago.engine.Step;
import futago.operation.build.Plans;
import futago.platform.OsRelease;
import futago.platform.Platforms;
import futago.spec.ClusterSpec;
import futago.spec.InvalidSpecException;
import futago.spec.NodeSpec;
import futago.spec.SpecReader;
import futago.stage.PlanInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The build of the recommended cluster on Debian 13, as one of its hosts sees it.
record RecommendedPlan(Plan plan, NodeSpec host) {
  /// The commands in systemd units, Corosync's heuristics, DRBD's handlers and logrotate's files.
  private static final Pattern CONFIGURED_COMMAND =
      Pattern.compile(
          "(?m)(?:^Exec\\w+=-?|^ +exec_\\w+: |^ +[a-z-]+ \"(?=(?:/usr/|touch ).*\";$)|postrotate\\n"
              + ")(.+?)(?:\";)?$");

  static RecommendedPlan ofNode() throws IOException, InvalidSpecException {
    Plan plan = installation();
    return new RecommendedPlan(plan, plan.act());
  }

  static RecommendedPlan ofThirdMachine() throws IOException, InvalidSpecException {
    Plan plan = installation();
    return new RecommendedPlan(plan, plan.spec().witness().orElseThrow().host().orElseThrow());
  }

  private static Plan installation() throws IOException, InvalidSpecException {
    ClusterSpec spec =
        SpecReader.parse(Files.readString(Path.of("src/test/resources/programs/cluster.json")));
    return Plans.installation(
        new PlanInput(
            spec,
            spec.firstNode(),
            Platforms.of(new OsRelease("debian", "13", "Debian 13"), "x86_64").orElseThrow(),
            PlanInput.Secrets.fresh(Secret.of("a password"))));
  }

  List<Probe> probes(Step step) {
    return plan.hostsOf(List.of(step)).contains(host) ? step.probes(host) : List.of();
  }

  /// Returns the actions in their order, with the cleanup before them and the postconditions last.
  List<Action> actions(Step step) {
    return plan.nodesOf(step).contains(host)
        ? Stream.of(step.conflictCleanup(host), step.actions(host), step.verification(host))
            .<Action>flatMap(List::stream)
            .toList()
        : List.of();
  }

  /// Whether the action installs packages or updates their lists, under no condition.
  static boolean managesPackages(Action action) {
    return action instanceof Run run
        && run.argv().getLast().matches("export DEBIAN_FRONTEND.*; apt-get .*");
  }

  /// Returns the action as shell scripts, including the commands in the file that it writes.
  static Stream<String> scripts(Action action) {
    return switch (action) {
      case Run run -> Stream.of(Shell.quote(Shell.argvForRoot(run)));
      case WriteFile file -> Stream.concat(scripts(FileScripts.write(file)), scriptsIn(file));
      case EditFile file -> scripts(FileScripts.edit(file));
      case WaitFor wait -> scripts(wait.probe());
      case Reboot reboot -> scripts(reboot.command());
      case OnlyIf only ->
          Stream.concat(Stream.of(only.test()), only.then().stream())
              .flatMap(RecommendedPlan::scripts);
    };
  }

  private static Stream<String> scriptsIn(WriteFile file) {
    String text = file.content().shown();
    Stream<String> content =
        text.startsWith("#!") || file.path().endsWith(".sh")
            ? Stream.of(text)
            : CONFIGURED_COMMAND.matcher(text).results().map(RecommendedPlan::command);
    return Stream.concat(Stream.of(Shell.quote(file.validator())), content);
  }

  /// systemd doubles a literal dollar sign.
  private static String command(MatchResult match) {
    return match.group(1).replace("$$", "$");
  }
}
