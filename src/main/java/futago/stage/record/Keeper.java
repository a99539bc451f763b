package futago.stage.record;

import futago.command.Action;
import futago.command.Content;
import futago.command.FileScripts;
import futago.command.Probe;
import futago.command.Run;
import futago.command.Shell;
import futago.command.Template;
import futago.engine.Target;
import futago.platform.Firewall.Port;
import futago.platform.Firewall.RuleSet;
import futago.platform.program.RecordProgram;
import futago.spec.NodeSpec;
import futago.spec.WitnessSpec;
import futago.stage.CheckContext;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import futago.stage.Witness;
import futago.text.Message;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The witness's side of the record: an account whose keys can only run `record/keeper.sh`. Each
/// cluster has its own copy of that script, because their versions of Futago can differ.
public record Keeper(PlanInput input) {
  static final String USER = "futago-record";

  private static final String HOME = RecordProgram.KEEPER_HOME;
  private static final String RECORDS = RecordProgram.RECORDS;
  private static final String AUTHORIZED_KEYS = HOME + "/.ssh/authorized_keys";
  private static final String PROGRAMS = "/usr/local/lib/futago-keeper";

  private String program() {
    return PROGRAMS + "/" + input.spec().name();
  }

  private String recordFile() {
    return new RecordProgram(input.spec()).fileOnWitness();
  }

  /// The start of this cluster's lines in `authorized_keys`.
  private String options() {
    return "restrict,command=\"%s %s\"".formatted(program(), recordFile());
  }

  private static String programText() {
    return Template.render("record/keeper.sh", Map.of());
  }

  /// Returns the script that enrolls the two public keys that are its arguments.
  String enrollment() {
    return script("witness.sh");
  }

  private String script(String name) {
    var values =
        new HashMap<>(
            Map.of(
                "cluster",
                input.spec().name(),
                "user",
                USER,
                "home",
                HOME,
                "records",
                RECORDS,
                "record",
                recordFile(),
                "authorizedKeys",
                AUTHORIZED_KEYS,
                "programs",
                PROGRAMS,
                "keeper",
                program(),
                "keeperText",
                Shell.quote(programText()),
                "options",
                options()));
    values.put("rewriteKeys", Witness.rewriteKeys("^" + options() + " "));
    return Template.render("enrollment/" + name, values);
  }

  private RuleSet sshPort() {
    int port = new RecordProgram(input.spec()).witnessPort();
    return new RuleSet(
        "record " + input.spec().name(),
        Witness.opening(input.spec()).ports().stream()
            .map(each -> new Port(port, "tcp", each.from()))
            .toList());
  }

  /// Opens the SSH port to the nodes, because a firewall often admits only the administrator.
  StepBuilder openPort() {
    StepBuilder step = StepBuilder.openPorts(input, "install.record-port", "ssh-port", sshPort());
    List<Probe> isOpen = step.probes(input.act());
    return step.plannedIf(input.setsUpWitness())
        .on(Target.WITNESS)
        .probing(host -> isWitness(host) ? isOpen : List.of());
  }

  /// Only the nodes' public keys travel to the witness, so a node cannot make it run anything.
  StepBuilder enroll() {
    var actions = new ArrayList<Action>();
    for (NodeSpec node : input.spec().nodes()) {
      actions.add(
          Run.script("mkdir -p \"${1%/*}\" && cat >\"$1\"", copyOfKey(node))
              .withInput(new Content.HostFile(node.name(), Enrollment.PUBLIC_KEY)));
    }
    actions.add(
        Run.script(
                "set -- \"$(cat \"$1\")\" \"$(cat \"$2\")\"\n" + enrollment(),
                input.spec().nodes().stream().map(this::copyOfKey).toList())
            .withBrief(
                Message.of("enrollment.brief.witness", program(), AUTHORIZED_KEYS),
                "useradd --system --home-dir %s %s".formatted(HOME, USER)));
    return StepBuilder.of("install.record-account")
        .plannedIf(input.setsUpWitness())
        .on(Target.WITNESS)
        .probing(host -> List.of(isWitness(host) ? enrolledKeys() : Enrollment.OWN_KEY))
        .doneWhen(this::acceptsExactlyTheNodes)
        .orMissing("enrollment.missing.account")
        .runs(actions);
  }

  private String copyOfKey(NodeSpec node) {
    return Witness.stateDirectory(input.spec()) + "/" + node.name() + ".pub";
  }

  private static boolean isWitness(NodeSpec host) {
    return host.name().equals(WitnessSpec.NAME);
  }

  /// Prints this cluster's lines in `authorized_keys`, if everything else is in place.
  private Probe enrolledKeys() {
    return Probe.yesOrNo(
        "record-account",
        "(?s).+",
        "",
        """
        id %1$s >/dev/null 2>&1 && [ -d %2$s ] && [ -x %3$s ] && [ -e %4$s ] || exit 1
        owner=$(stat -c %%U %2$s) && digest=$(sha256sum <%3$s) || exit 2
        [ "$owner $digest" = '%1$s %5$s  -' ] || exit 1
        grep -F '%6$s ' %4$s
        """
            .formatted(
                USER,
                RECORDS,
                program(),
                AUTHORIZED_KEYS,
                FileScripts.digest(programText()),
                options()));
  }

  private boolean acceptsExactlyTheNodes(CheckContext context) {
    Stream<String> wanted =
        input.spec().nodes().stream()
            .map(node -> options() + " " + context.all().get(node.name()).text(Enrollment.OWN_KEY));
    return context.text(enrolledKeys()).lines().sorted().toList().equals(wanted.sorted().toList());
  }

  /// Revokes this cluster's keys and deletes its record. Other clusters keep theirs.
  public StepBuilder removal() {
    var actions = new ArrayList<>(input.platform().firewall().close(sshPort()));
    actions.add(
        Run.script(script("leave.sh"))
            .withBrief(
                Message.of("enrollment.brief.leave", AUTHORIZED_KEYS, USER),
                "rm -f %s %s".formatted(recordFile(), program())));
    // An interrupted installation might have opened only the port.
    return StepBuilder.removal(
            "remove.record-account",
            "[ -e %s ] || [ -e %s ]"
                .formatted(program(), Shell.quote(Witness.stateDirectory(input.spec()))))
        .plannedIf(input.setsUpWitness())
        .on(Target.WITNESS)
        .runs(actions);
  }
}
