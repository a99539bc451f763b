package futago.stage;

import futago.command.Action;
import futago.command.EditFile;
import futago.command.Facts;
import futago.command.FileScripts;
import futago.command.LocalShell;
import futago.command.Probe;
import futago.command.Run;
import futago.command.WriteFile;
import futago.engine.Step;
import futago.engine.StepState;
import futago.spec.NodeSpec;
import futago.spec.PlatformName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The talk's cluster on Debian 12, with helpers that fake probe answers.
public final class StageFixture {
  static final NodeSpec ALICE = input().spec().firstNode();
  static final NodeSpec BOB = input().spec().secondNode();

  /// The spec fields for a disk backed by an image file.
  static final String IMAGE = "\"image\": \"/srv/images/pgsql-data.img\", \"sizeMiB\": 1024";

  private StageFixture() {}

  public static PlanInput input() {
    return input(PlatformName.DEBIAN_COROSYNC, talk -> talk);
  }

  /// Returns the plan input with a different disk, such as `"device": "/dev/sdb1"`.
  static PlanInput withDisk(PlatformName platform, String disk) {
    return input(platform, talk -> talk.replace("\"device\": \"/dev/sdb1\"", disk));
  }

  /// Returns the plan input for a platform, with `change` applied to the spec's JSON before
  /// parsing.
  static PlanInput input(PlatformName platform, UnaryOperator<String> change) {
    return TalkFixture.input(
        platform,
        talk -> change.apply(platform.hasCorosync() ? talk.replace("\"9.3\"", "\"15\"") : talk));
  }

  /// Checks a step with identical answers from both nodes. By default, every file is up to date and
  /// every probe exits with status 1 and no output.
  ///
  /// @param answers overrides, from a probe name or its prefix to `STATUS OUTPUT`
  static StepState check(Step step, NodeSpec node, Map<String, String> answers) {
    var all = Map.of("alice", facts(step, ALICE, answers), "bob", facts(step, BOB, answers));
    return step.check(node, all.get(node.name()), all);
  }

  /// Formats a state as `satisfied`, `missing WHY` or `conflict SUBJECT`.
  static String described(StepState state) {
    return switch (state) {
      case StepState.Satisfied _ -> "satisfied";
      case StepState.Missing missing ->
          "missing " + missing.why().key().replace("stage.missing.", "");
      case StepState.Conflict conflict -> ("conflict " + conflict.subject()).strip();
    };
  }

  static Facts facts(Step step, NodeSpec node, Map<String, String> answers) {
    var given = new HashMap<String, Facts.Answer>();
    for (Action action : step.actions(node)) {
      if (action instanceof WriteFile file) {
        given.put(FileScripts.stateOf(file).name(), new Facts.Answer(0, "same"));
      }
      if (action instanceof EditFile file) {
        given.put(FileScripts.stateOf(file).name(), new Facts.Answer(0, "same"));
      }
    }
    for (Probe probe : step.probes(node)) {
      String answer =
          answers.entrySet().stream()
              .filter(each -> probe.name().startsWith(each.getKey()))
              .map(Map.Entry::getValue)
              .findFirst()
              .orElse("1");
      given.put(probe.name(), whole(probe, answer));
    }
    answers.forEach((beginning, answer) ->
        given.replaceAll((name, old) ->
            beginning.equals("file") && name.startsWith("file:") ? parsed(answer) : old));
    return new Facts(node.name(), given);
  }

  /// Expands an abbreviated answer to a form that the probe accepts, by appending "installed" to
  /// packages, terminating a list or padding a digest.
  private static Facts.Answer whole(Probe probe, String answer) {
    Facts.Answer said = parsed(answer);
    String text = said.output();
    return Stream.of(
            said,
            new Facts.Answer(0, text),
            new Facts.Answer(0, "none"),
            new Facts.Answer(0, text.replaceAll("(?m)$", " installed")),
            new Facts.Answer(0, (text + "\n.").strip()),
            new Facts.Answer(0, text + "0".repeat(64 - Math.min(64, text.length())) + "  -"))
        .filter(each -> new Facts("alice", Map.of(probe.name(), each)).isAnswered(probe))
        .findFirst()
        .orElse(said);
  }

  private static Facts.Answer parsed(String answer) {
    return new Facts.Answer(
        Integer.parseInt(answer.substring(0, 1)), answer.length() > 2 ? answer.substring(2) : "");
  }

  /// Returns the content that a step writes to a file on alice.
  static String written(PlanInput input, String step, String path) {
    return TalkFixture.step(input, step).actions(input.act()).stream()
        .filter(action -> action instanceof WriteFile file && file.path().equals(path))
        .map(action -> ((WriteFile) action).content().shown())
        .findFirst()
        .orElseThrow();
  }

  /// Creates a stub program in `bin`.
  public static void program(Path bin, String name, String does) throws IOException {
    Path file = Files.writeString(bin.resolve(name), "#!/bin/sh\n" + does + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  /// Runs a script with `bin` first on the `PATH`.
  public static LocalShell.Result run(String shell, Path bin, Run script) {
    List<String> argv = new ArrayList<>(script.argv());
    argv.set(2, "PATH=" + bin + ":$PATH\n" + argv.get(2));
    return new LocalShell(shell, bin)
        .run(Run.asRoot(argv.toArray(String[]::new)), script.input().bytes());
  }
}
