package futago.stage.record;

import futago.command.Action;
import futago.command.Content;
import futago.command.FileScripts;
import futago.command.Probe;
import futago.command.Run;
import futago.command.Template;
import futago.command.WaitFor;
import futago.engine.Step;
import futago.engine.StepState;
import futago.platform.PackageManager;
import futago.platform.program.RecordProgram;
import futago.spec.NodeSpec;
import futago.spec.WitnessSpec;
import futago.stage.CheckContext;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import futago.stage.WitnessHostKeys;
import futago.text.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Gives both nodes access to the record. Nothing uses it yet, so a witness that does not accept
/// them stops the run before anything else has changed.
public record Enrollment(PlanInput input) {
  private static final String IDENTITY = RecordProgram.KEY_DIRECTORY + "/identity";
  private static final String KNOWN_HOSTS = RecordProgram.KEY_DIRECTORY + "/known_hosts";

  static final String PUBLIC_KEY = IDENTITY + ".pub";

  /// The script for the administrator of a witness that Futago does not log in to.
  private static final String SCRIPT = RecordProgram.KEY_DIRECTORY + "/enroll-on-witness.sh";

  /// Prints the public key, if it belongs to the private key.
  static final Probe OWN_KEY =
      Probe.yesOrNo(
          "record-key",
          "ssh-ed25519 \\S+",
          "",
          """
          [ -s %1$s ] && [ -s %2$s ] || exit 1
          public=$(cat %2$s) || exit 2
          case "$(ssh-keygen -y -P '' -f %1$s 2>/dev/null) " in "$public "*) ;; *) exit 1 ;; esac
          case $public in *' '*' '*) exit 1 ;; esac
          echo "$public"
          """
              .formatted(IDENTITY, PUBLIC_KEY));

  private static final String SHOW =
      "bash %s/%s show".formatted(RecordProgram.PARTS_DIRECTORY, RecordProgram.MAIN);

  /// Prints the reason if the record does not answer.
  private static final Probe ANSWERS =
      Probe.yesOrNo(
          "record-answers",
          "",
          "(?s).*",
          "[ -e %s/%s ] && [ -s %s ] || exit 1\n%s 2>&1 >/dev/null || exit 1"
              .formatted(RecordProgram.PARTS_DIRECTORY, RecordProgram.MAIN, IDENTITY, SHOW));

  /// An open connection would keep using the previous key or witness.
  static final Run DISCONNECT =
      Run.script(
          "[ ! -e \"$1\" ] || ssh -F /dev/null -S \"$1\" -O exit witness || rm -f \"$1\"",
          RecordProgram.RUN_DIRECTORY + "/ssh");

  /// Returns the steps in order, or none for a cluster without a witness.
  public List<Step> inOrder() {
    if (input.spec().witness().isEmpty()) {
      return List.of();
    }
    var keeper = new Keeper(input);
    var hostKeys = new WitnessHostKeys(input.spec(), KNOWN_HOSTS, WitnessSpec.NAME);
    return StepBuilder.inOrder(
        sshClient(),
        key(),
        keeper.enroll(),
        keeper.openPort(),
        hostKeys.export("install.record-witness-key").plannedIf(input.setsUpWitness()),
        hostKeys.record("install.record-host-key").plannedIf(input.setsUpWitness()),
        scriptForAdministrator().plannedIf(!input.setsUpWitness()),
        program(),
        login());
  }

  private StepBuilder sshClient() {
    String name = input.platform().repositories().isEmpty() ? "openssh-client" : "openssh-clients";
    Probe exists = Probe.yesOrNo("ssh-client", "command -v ssh >/dev/null || exit 1");
    PackageManager packages = input.platform().packages();
    var actions = new ArrayList<>(packages.refresh());
    actions.addAll(packages.install(List.of(name)));
    return StepBuilder.of("install.record-client")
        .probing(exists)
        .doneWhen(context -> context.yes(exists))
        .orMissing("stage.missing.packages", name)
        .runs(actions);
  }

  private StepBuilder key() {
    return StepBuilder.of("install.record-key")
        .probing(OWN_KEY)
        .doneWhen(context -> context.yes(OWN_KEY))
        .orMissing("stage.missing.file", IDENTITY)
        .runs(
            DISCONNECT,
            Run.script(Template.render("enrollment/node-key.sh", Map.of()), IDENTITY)
                .withBrief(
                    Message.of("enrollment.brief.key"),
                    "ssh-keygen -t ed25519 -N '' -f " + IDENTITY));
  }

  private static Probe scriptDigest() {
    return Probe.yesOrNo(
        "record-script",
        "\\S+  -",
        "",
        "[ -e %1$s ] || exit 1; sha256sum <%1$s || exit 2".formatted(SCRIPT));
  }

  private StepBuilder scriptForAdministrator() {
    return StepBuilder.of("install.record-script")
        .probing(OWN_KEY, scriptDigest())
        .doneWhen(this::hasCurrentScript)
        .orMissing("stage.missing.file", SCRIPT)
        .runs(node -> List.of(writeScript(node)));
  }

  /// The script begins with its arguments: this node's key, and then its peer's.
  private Run writeScript(NodeSpec node) {
    return Run.script(
            """
            own=$(cat "$1") && peer=$(cat) || exit
            printf "set -- '%s' '%s'\\n%s" "$own" "$peer" "$3" >"$2"
            """,
            PUBLIC_KEY, SCRIPT, new Keeper(input).enrollment())
        .withInput(new Content.HostFile(input.spec().peerOf(node).name(), PUBLIC_KEY))
        .withBrief(Message.of("enrollment.brief.script"), "cat >" + SCRIPT);
  }

  private boolean hasCurrentScript(CheckContext context) {
    String peerKey = context.all().get(input.spec().peerOf(context.node()).name()).text(OWN_KEY);
    String text =
        "set -- '%s' '%s'\n%s"
            .formatted(context.text(OWN_KEY), peerKey, new Keeper(input).enrollment());
    return context.text(scriptDigest()).equals(FileScripts.digest(text) + "  -");
  }

  private StepBuilder program() {
    var actions = new ArrayList<Action>();
    if (!input.setsUpWitness()) {
      actions.add(forgetFormerWitness());
    }
    actions.addAll(new RecordSteps(input).parts());
    actions.add(DISCONNECT);
    return StepBuilder.of("install.record").runs(actions);
  }

  /// The host key that was accepted at another address says nothing about this witness.
  private Run forgetFormerWitness() {
    return Run.script(
        "[ ! -e \"$2\" ] || grep -qF \"WITNESS='$1'\" \"$2\" || rm -f \"$3\"",
        new RecordProgram(input.spec()).witnessAddress(),
        RecordProgram.PARTS_DIRECTORY + "/" + RecordProgram.SETTINGS,
        KNOWN_HOSTS);
  }

  /// The wait pauses between its attempts, because sshd blocks an address whose logins keep
  /// failing.
  private StepBuilder login() {
    var program = new RecordProgram(input.spec());
    String port = Integer.toString(program.witnessPort());
    var probes = new ArrayList<>(List.of(ANSWERS));
    if (!input.setsUpWitness()) {
      probes.addAll(List.of(OWN_KEY, scriptDigest()));
      new RecordSteps(input).parts().forEach(file -> probes.add(FileScripts.stateOf(file)));
    }
    return StepBuilder.of("install.record-login")
        .probing(_ -> probes)
        .doneWhen(context -> context.yes(ANSWERS))
        .rule(context ->
            awaitsAdministrator(context)
                ? context.refused(
                    "enrollment.not-enrolled",
                    program.witnessAddress(),
                    port,
                    SCRIPT,
                    KNOWN_HOSTS,
                    ANSWERS)
                : Optional.empty())
        .orMissing(
            input.setsUpWitness() ? "enrollment.missing.login" : "enrollment.missing.administrator",
            SCRIPT)
        .runs(
            WaitFor.until(
                Message.of("enrollment.wait.login", program.witnessAddress(), port, Keeper.USER),
                Run.script(SHOW + " || { sleep 10; exit 1; }"),
                Duration.ofSeconds(90)));
  }

  /// Whether the nodes have done their part, and Futago cannot do the witness's.
  private boolean awaitsAdministrator(CheckContext context) {
    return !input.setsUpWitness()
        && hasCurrentScript(context)
        && context.files(List.copyOf(new RecordSteps(input).parts()))
            instanceof StepState.Satisfied;
  }
}
