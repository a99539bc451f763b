package futago.stage.alert;

import futago.command.Action;
import futago.command.Content;
import futago.command.FileScripts;
import futago.command.Probe;
import futago.command.Run;
import futago.command.Secret;
import futago.engine.Step;
import futago.engine.StepState;
import futago.platform.program.AlertProgram;
import futago.spec.AlertChannel;
import futago.stage.PlanInput;
import futago.stage.ServiceConfigDigest;
import futago.stage.StepBuilder;
import futago.stage.Witness;
import futago.text.Message;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The final installation stage, which sets up alerts.
public record AlertSteps(PlanInput input) {
  /// Prints the protocols that curl supports, or `absent` if curl or the CA certificates are
  /// missing.
  static final Probe CURL =
      Probe.text(
          "curl",
          "absent|Protocols: .*",
          """
          command -v curl >/dev/null && { [ -e /etc/ssl/certs/ca-certificates.crt ] || [ -d /etc/pki/tls ]; } || { echo absent; exit; }
          said=$(curl --version) && printf '%s\\n' "$said" | grep '^Protocols: '
          """);

  static final Probe STORED_SECRETS =
      storedSecrets("alert-secrets", AlertFiles.SECRETS, AlertFiles.STATE_DIRECTORY);

  private static final Probe STATE =
      Probe.text("alerts", "(?s)absent|(way\\t.*\\n)?end", AlertProgram.STATE);
  private static final Probe RUNS =
      Probe.yesOrNo("alerts-run", Witness.isRunningAndEnabled(AlertFiles.SERVICE));

  /// The parts are matched by a glob, because an earlier release installed different ones.
  private static final ServiceConfigDigest STARTED =
      new ServiceConfigDigest(
          "futago-alert",
          AlertFiles.ALL,
          "cat %s/*.sh /etc/systemd/system/%s %s"
              .formatted(AlertFiles.PARTS, AlertFiles.SERVICE, AlertProgram.PATH));

  /// Lists the channels that have a stored secret, and the marker of the run that last stored one.
  static Probe storedSecrets(String name, String secrets, String stateDirectory) {
    return Probe.text(
        name,
        "([0-9a-f.]+\\n)*end",
        "{ [ ! -d %1$s ] || ls %1$s; } && { [ ! -e %2$s ] || cat %2$s; } && echo end"
            .formatted(secrets, stateDirectory + "/given"));
  }

  /// Returns the steps in order; empty if the cluster neither has nor needs alerts or exporters.
  public List<Step> inOrder() {
    List<Step> own =
        channels().isEmpty()
            ? StepBuilder.inOrder(disable().plannedIf(input.alerts().alerting()))
            : StepBuilder.inOrder(curl("alert.curl"), program(), secrets(), service(), test());
    var witness = new WitnessAlerts(input);
    // The nodes' program tells the next run that the witness might have one, so it is removed last.
    return Stream.of(witness.retirement(), own, witness.inOrder(), new Exporters(input).inOrder())
        .flatMap(List::stream)
        .toList();
  }

  private List<AlertChannel> channels() {
    return input.spec().alerts().channels();
  }

  /// Installs curl and checks for SMTP support, which Enterprise Linux's minimal curl lacks.
  StepBuilder curl(String id) {
    var actions = new ArrayList<>(input.platform().packages().refresh());
    actions.addAll(input.platform().packages().install(List.of("curl", "ca-certificates")));
    boolean mail = channels().stream().anyMatch(channel -> channel.mail().isPresent());
    return StepBuilder.of(id)
        .probing(CURL)
        .missingIf(context -> context.text(CURL).equals("absent"), "stage.missing.packages", "curl")
        .doneWhen(context -> !mail || context.text(CURL).contains(" smtps"))
        .orRefused("alerts.no-smtp")
        .runs(actions);
  }

  private StepBuilder program() {
    var actions = new ArrayList<Action>();
    actions.add(Run.asRoot("install", "-d", "-m", "0755", AlertFiles.PARTS));
    actions.add(
        Run.asRoot("install", "-d", "-m", "0700", AlertFiles.SECRETS, AlertFiles.STATE_DIRECTORY));
    actions.addAll(new AlertFiles(input.spec()).files());
    AlertFiles.OBSOLETE.forEach(file -> actions.add(FileScripts.restore(file)));
    return StepBuilder.of("alert.program").runs(actions);
  }

  private StepBuilder secrets() {
    Map<String, Secret> given = new TreeMap<>(input.alerts().secrets());
    // The marker comes from a key unique to this plan, so it identifies the plan's secrets without
    // revealing anything about them.
    String mark = "." + FileScripts.digest(text(input.secrets().verify())).substring(0, 16);
    Set<String> wanted =
        channels().stream()
            .filter(AlertChannel::hasSecret)
            .map(AlertChannel::id)
            .collect(Collectors.toSet());
    var lines = new StringBuilder();
    var shown = new StringBuilder();
    given.forEach((channel, secret) -> {
      lines.append(channel + " " + text(secret) + "\n");
      shown.append(channel + " " + Secret.MASK + "\n");
    });
    return StepBuilder.of("alert.secrets")
        .probing(STORED_SECRETS)
        .doneWhen(context ->
            (given.isEmpty() || context.text(STORED_SECRETS).contains(mark))
                && wanted.equals(
                    context
                        .text(STORED_SECRETS)
                        .lines()
                        .filter(line -> line.matches("[0-9a-f]{8}"))
                        .collect(Collectors.toSet())))
        .orMissing("alerts.missing.secrets")
        .runs(
            AlertProgram.call("secrets")
                .withInput(
                    new Content.Confidential(
                        Secret.of(lines + "end " + mark + "\n"), shown + "end .0\n")));
  }

  private static String text(Secret secret) {
    return new String(secret.reveal(), StandardCharsets.UTF_8);
  }

  private StepBuilder service() {
    return StepBuilder.of("alert.service")
        .probing(RUNS, STARTED.probe())
        .doneWhen(context -> context.yes(RUNS) && STARTED.isCurrent(context.facts()))
        .orMissing("alerts.missing.service")
        .runs(
            input.platform().services().enable(AlertFiles.SERVICE),
            input.platform().services().restart(AlertFiles.SERVICE),
            STARTED.recordDigest());
  }

  /// Sends a test alert from both nodes, because either one might be the survivor of a failure.
  private StepBuilder test() {
    return StepBuilder.of("alert.test")
        .maySkip()
        .probing(STATE)
        // Refusing a cluster that has alerts already would also block its repair.
        .rule(_ ->
            input.alerts().alerting() ? Optional.empty() : ExampleChannels.conflict(channels()))
        .doneWhen(context ->
            channels().stream()
                .allMatch(
                    channel -> context.text(STATE).contains("way\t" + channel.id() + "\tworks")))
        .orMissing("alerts.missing.test")
        .runs(Run.script(AlertProgram.PATH + " test >/dev/null"));
  }

  /// Removes alerts that are no longer in `cluster.json`. The file might be outdated, so this
  /// requires a confirmation token.
  private StepBuilder disable() {
    var unwanted =
        new StepState.Conflict(Message.of("alerts.unwanted"), input.spec().name() + ":alerts");
    return StepBuilder.of("alert.off")
        .probing(AlertProgram.SET_UP)
        .doneWhen(context -> !context.yes(AlertProgram.SET_UP))
        .rule(_ -> Optional.of(unwanted))
        .runs(undo());
  }

  /// Removes alerts during uninstall. This step comes first, so that the teardown raises no alerts.
  public StepBuilder removal() {
    return StepBuilder.removal("remove.alerts", AlertProgram.SET_UP.script())
        .plannedIf(input.alerts().alerting())
        .runs(undo());
  }

  /// Removes the main program last, because the next run uses it to detect an incomplete removal.
  private static List<Action> undo() {
    var actions = new ArrayList<Action>();
    actions.add(
        Run.script(
            "[ ! -e /etc/systemd/system/%1$s ] || systemctl disable --now %1$s"
                .formatted(AlertFiles.SERVICE)));
    actions.add(
        Run.asRoot(
            "rm",
            "-rf",
            "--one-file-system",
            AlertFiles.SECRETS,
            AlertFiles.STATE_DIRECTORY,
            AlertFiles.RUN));
    actions.add(STARTED.clear());
    AlertFiles.OBSOLETE.forEach(file -> actions.add(FileScripts.restore(file)));
    AlertFiles.ALL.forEach(file -> actions.add(FileScripts.restore(file)));
    actions.add(
        Run.script("[ ! -d \"$1\" ] || rmdir --ignore-fail-on-non-empty \"$1\"", AlertFiles.PARTS));
    return actions;
  }
}
