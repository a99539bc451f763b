package futago.stage.alert;

import futago.command.Action;
import futago.command.Content;
import futago.command.FileMode;
import futago.command.Probe;
import futago.command.Run;
import futago.command.Template;
import futago.command.WriteFile;
import futago.engine.Step;
import futago.engine.Target;
import futago.platform.program.RecordProgram;
import futago.spec.AlertChannel;
import futago.spec.ClusterSpec;
import futago.spec.WitnessRepository;
import futago.spec.WitnessSpec;
import futago.stage.CheckContext;
import futago.stage.NodeService;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The witness's own alerts, for when neither node can send any. Each cluster has its own copy of
/// the program, because their versions of Futago can differ.
public record WitnessAlerts(PlanInput input) {
  private static final String PROGRAMS = "/usr/local/lib/futago-alert-witness";

  /// Stands for the nodes' marker, which they lack if no channel has ever had a secret.
  private static final String NO_SECRETS = ".0";

  /// Whether the cluster's witness sends alerts.
  public static boolean areUsedBy(ClusterSpec spec) {
    return spec.witness().flatMap(WitnessSpec::host).isPresent() && !channels(spec).isEmpty();
  }

  private static List<AlertChannel> channels(ClusterSpec spec) {
    return spec.alerts().channels().stream().filter(AlertChannel::notifiesPeople).toList();
  }

  private static String name(ClusterSpec spec) {
    return "futago-alert-witness-" + spec.name();
  }

  /// @param root the prefix of all paths, which only a test sets
  static String programText(ClusterSpec spec, String root) {
    String name = name(spec);
    return new AlertFiles(spec)
        .witnessProgram(
            channels(spec),
            Map.of(
                "run", root + "/run/" + name,
                "state", root + "/var/lib/" + name,
                "secrets", root + "/etc/" + name,
                "service", name,
                "record", root + new RecordProgram(spec).fileOnWitness(),
                "repository",
                    WitnessRepository.isUsedBy(spec) ? root + WitnessRepository.DIRECTORY : ""));
  }

  private String name() {
    return name(input.spec());
  }

  private String program() {
    return PROGRAMS + "/" + input.spec().name();
  }

  private String unit() {
    return "/etc/systemd/system/" + name() + ".service";
  }

  private String stateDirectory() {
    return "/var/lib/" + name();
  }

  private NodeService service() {
    return new NodeService(input, name(), PROGRAMS, List.of(program(), unit()));
  }

  /// These follow the nodes' steps, because the secrets come from a node.
  List<Step> inOrder() {
    if (!areUsedBy(input.spec())) {
      return List.of();
    }
    return StepBuilder.inOrder(
        new AlertSteps(input).curl("alert.witness-curl").on(Target.WITNESS),
        files(),
        secrets(),
        service()
            .start(
                StepBuilder.of("alert.witness-service").on(Target.WITNESS), "witness-alerts-run"));
  }

  /// Returns the step for a cluster that no longer has a channel for people.
  List<Step> retirement() {
    return areUsedBy(input.spec()) || !input.alerts().alerting()
        ? List.of()
        : StepBuilder.inOrder(removal("alert.witness-off"));
  }

  private StepBuilder files() {
    Map<String, String> unitValues = Map.of("cluster", input.spec().name(), "program", program());
    return StepBuilder.of("alert.witness-program")
        .on(Target.WITNESS)
        .runs(
            Run.asRoot("install", "-d", "-m", "0755", PROGRAMS),
            WriteFile.text(program(), programText(input.spec(), "")).with(FileMode.EXECUTABLE),
            WriteFile.text(unit(), Template.render("alert/witness.service", unitValues)));
  }

  /// The witness has the same marker as the node from which it has copied the secrets.
  private StepBuilder secrets() {
    String source = input.spec().firstNode().name();
    Probe onWitness =
        AlertSteps.storedSecrets("witness-alert-secrets", "/etc/" + name(), stateDirectory());
    String lines = "/run/" + name() + "/new-secrets";
    var actions = new ArrayList<Action>();
    actions.add(Run.asRoot("install", "-d", "-m", "0700", "/etc/" + name(), stateDirectory()));
    // The program makes its directory, with the saved queues.
    actions.add(Run.script("\"$1\" state >/dev/null && : >\"$2\"", program(), lines));
    for (String channel : withSecrets()) {
      actions.add(
          Run.script("{ printf '%s ' \"$2\" && head -n 1; } >>\"$1\"", lines, channel)
              .withInput(new Content.HostFile(source, AlertFiles.SECRETS + "/" + channel)));
    }
    actions.add(
        Run.script(
                "{ printf 'end ' && head -n 1; } >>\"$2\" && \"$1\" secrets <\"$2\" && rm \"$2\"",
                program(),
                lines)
            .withInput(
                withSecrets().isEmpty()
                    ? new Content.Text(NO_SECRETS + "\n")
                    : new Content.HostFile(source, AlertFiles.STATE_DIRECTORY + "/given")));
    return StepBuilder.of("alert.witness-secrets")
        .on(Target.WITNESS)
        .probing(host ->
            List.of(host.name().equals(WitnessSpec.NAME) ? onWitness : AlertSteps.STORED_SECRETS))
        .doneWhen(context -> hasSecretsOf(source, context, onWitness))
        .orMissing("alerts.missing.secrets")
        .runs(actions);
  }

  private List<String> withSecrets() {
    return channels(input.spec()).stream()
        .filter(AlertChannel::hasSecret)
        .map(AlertChannel::id)
        .sorted()
        .toList();
  }

  private boolean hasSecretsOf(String node, CheckContext context, Probe onWitness) {
    String onNode = context.all().get(node).text(AlertSteps.STORED_SECRETS);
    List<String> marker =
        withSecrets().isEmpty()
            ? List.of(NO_SECRETS)
            : onNode.lines().filter(line -> line.startsWith(".")).toList();
    var wanted = new ArrayList<>(withSecrets());
    wanted.addAll(marker);
    wanted.add("end");
    return !marker.isEmpty() && context.text(onWitness).lines().toList().equals(wanted);
  }

  /// Returns the step that ends a plan, so that its failure holds up nothing else.
  public List<Step> verification() {
    return StepBuilder.inOrder(test().plannedIf(areUsedBy(input.spec())));
  }

  /// One channel is enough, because another might admit only the nodes.
  private StepBuilder test() {
    Probe state =
        Probe.text(
            "witness-alerts",
            "(?s)absent|(way\\t.*\\n)?end",
            "if [ -e %1$s ]; then %1$s state; else echo absent; fi".formatted(program()));
    return StepBuilder.of("alert.witness-test")
        .on(Target.WITNESS)
        .maySkip()
        .probing(state)
        .missingIf(context -> context.text(state).contains("\tuntried"), "alerts.missing.test")
        .doneWhen(context -> context.text(state).lines().anyMatch(line -> line.endsWith("\tworks")))
        .orMissing("alerts.missing.test")
        .runs(Run.script(program() + " test | grep '^way.*[[:space:]]works$' >/dev/null"));
  }

  /// Removes the program last, because the next run uses it to detect an incomplete removal.
  public StepBuilder removal(String id) {
    var actions = new ArrayList<Action>();
    actions.add(service().stop());
    actions.add(
        Run.asRoot(
            "rm",
            "-rf",
            "--one-file-system",
            "/etc/" + name(),
            stateDirectory(),
            "/run/" + name()));
    actions.addAll(service().removeFiles());
    return StepBuilder.removal(id, "[ -e " + program() + " ]")
        .plannedIf(input.setsUpWitness())
        .on(Target.WITNESS)
        .runs(actions);
  }
}
