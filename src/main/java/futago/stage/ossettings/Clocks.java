package futago.stage.ossettings;

import futago.command.Action;
import futago.command.Facts;
import futago.command.OnlyIf;
import futago.command.Probe;
import futago.command.Run;
import futago.engine.StepState;
import futago.stage.CommonProbes;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;

/// Ensures that both nodes run a time service and that their clocks agree. This is needed to
/// correlate their logs, and because Pacemaker's failure-timeout uses wall-clock time. An existing
/// time service is kept.
record Clocks(PlanInput input) {
  /// Both nodes are queried at the same time, but an emulated node can respond seconds later.
  private static final long TOLERATED_SECONDS = 15;

  private static final List<String> SERVICES =
      List.of("chrony", "chronyd", "systemd-timesyncd", "ntpsec", "ntp");

  static final Probe NOW = Probe.text("time-now", "\\d{1,12}", "date +%s");

  /// Returns the platform's time services, starting with its name for chrony.
  private List<String> services() {
    List<String> there = input.platform().watchedServices();
    return SERVICES.stream().filter(service -> there.contains(service + ".service")).toList();
  }

  StepBuilder step() {
    return StepBuilder.of("ossettings.clock")
        .maySkip()
        .probing(CommonProbes.services(input), NOW)
        .missingIf(
            context ->
                services().stream()
                    .map(name -> CommonProbes.stateOf(input, context.facts(), name + ".service"))
                    .noneMatch(state -> state.startsWith("active")),
            "stage.missing.time-service")
        .rule(context -> {
          // A node that reports no valid time is treated as having a wrong clock.
          LongSummaryStatistics clocks =
              context.all().values().stream().mapToLong(Clocks::seconds).summaryStatistics();
          long difference = clocks.getMax() - clocks.getMin();
          return difference <= TOLERATED_SECONDS
              ? Optional.empty()
              : Optional.of(StepState.missing("stage.missing.clocks", difference));
        })
        .runs(actions());
  }

  private List<Action> actions() {
    String service = services().getFirst();
    List<Action> chrony = new ArrayList<>(input.platform().packages().install(List.of("chrony")));
    chrony.add(input.platform().services().enable(service + ".service"));
    chrony.add(input.platform().services().restart(service + ".service"));
    return List.of(
        new OnlyIf(
            Message.of("stage.condition.no-time-service"),
            Run.script(
                "case \" $(echo $(systemctl is-active %s)) \" in *' active '*) exit 1 ;; *' inactive '* | *' failed '* | *' unknown '*) ;; *) exit 2 ;; esac"
                    .formatted(String.join(" ", services()))),
            chrony),
        new OnlyIf(
            Message.of("stage.condition.chrony"),
            Run.asRoot("systemctl", "is-active", "--quiet", service)
                .alsoSucceedingWith(3)
                .alsoSucceedingWith(4),
            List.of(Run.asRoot("chronyc", "-a", "makestep"))));
  }

  /// Returns a node's time in seconds since the epoch, or 0 if it reported none.
  static long seconds(Facts facts) {
    String output = facts.text(NOW);
    return output.matches("\\d{1,12}") ? Long.parseLong(output) : 0;
  }
}
