package futago.stage.install;

import futago.command.Probe;
import futago.command.Run;
import futago.engine.Target;
import futago.stage.CommonProbes;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import futago.stage.Witness;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Installs corosync-qnetd on the witness, without Corosync or Pacemaker. A server that works is
/// left alone, because it might be voting for other clusters.
record WitnessServer(PlanInput input) {
  /// The server opens its certificate database once, and keeps it open after it was replaced.
  private static final String USES_OTHER_DATABASE =
      """
      uses_other_database() {
        [ -s /run/corosync-qnetd/corosync-qnetd.pid ] && read -r pid </run/corosync-qnetd/corosync-qnetd.pid || return 1
        [ -d "/proc/$pid" ] || return 1
        other=$(find "/proc/$pid/fd" -ignore_readdir_race -lname '*/cert9.db*' ! -lname "$(readlink -m %s/cert9.db)") || exit 2
        [ -n "$other" ]
      }
      """
          .formatted(Witness.CERTIFICATES);

  private static final Probe HAS_AUTHORITY =
      Probe.yesOrNo(
          "witness-has-authority",
          USES_OTHER_DATABASE
              + "[ -e %s/cert9.db ] && [ -s %s ] && ! uses_other_database"
                  .formatted(Witness.CERTIFICATES, Witness.AUTHORITY));

  StepBuilder step() {
    String program = input.platform().packages().program();
    // The witness must have the same package manager, because the nodes' commands are used on it.
    Probe isRelated =
        Probe.yesOrNo("witness-packages", "command -v %s >/dev/null || exit 1".formatted(program));
    var actions =
        new ArrayList<>(input.platform().repositories().map(ElSources::enable).orElseGet(List::of));
    actions.addAll(input.platform().packages().refresh());
    actions.addAll(input.platform().packages().install(List.of(Witness.SERVER)));
    actions.add(
        Run.script(
                USES_OTHER_DATABASE + CommonProbes.shell("witness-authority", Map.of()),
                Witness.CERTIFICATES,
                Witness.AUTHORITY)
            .withBrief(Message.of("qnetd.brief.authority"), "corosync-qnetd-certutil -i -G"));
    actions.add(Run.asRoot("systemctl", "enable", "--now", Witness.SERVER));
    return StepBuilder.of("install.witness")
        .plannedIf(input.setsUpWitness())
        .on(Target.WITNESS)
        .probing(host ->
            input.spec().nodes().contains(host)
                ? List.of()
                : List.of(Witness.HAS_SYSTEMD, Witness.runs(), HAS_AUTHORITY, isRelated))
        .rule(context ->
            context.yes(Witness.HAS_SYSTEMD)
                ? Optional.empty()
                : context.refused("qnetd.no-systemd"))
        .doneWhen(context -> context.yes(Witness.runs()) && context.yes(HAS_AUTHORITY))
        .missingIf(
            context -> context.yes(isRelated) && context.yes(Witness.runs()),
            "qnetd.missing.authority")
        .missingIf(context -> context.yes(isRelated), "stage.missing.packages", Witness.SERVER)
        .rule(context ->
            context.yes(Witness.runs())
                ? context.refused("qnetd.no-authority", Witness.CERTIFICATES)
                : Optional.empty())
        .orRefused("stage.conflict.witness-system", Witness.SERVER, program)
        .runs(actions);
  }
}
