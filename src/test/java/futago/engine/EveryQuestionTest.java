package futago.engine;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Facts;
import futago.command.Facts.Answer;
import futago.command.Probe;
import futago.command.Secret;
import futago.operation.build.Site;
import futago.practice.simulation.SimulationAccess;
import futago.simulator.SimulatedCluster;
import futago.simulator.machine.Faults;
import futago.simulator.machine.Launcher.Outcome;
import futago.simulator.machine.Machine;
import futago.simulator.machine.SimProcess;
import futago.spec.NodeSpec;
import futago.spec.PlatformName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests that no probe of a plan gives a wrong answer when a program that it calls fails.
///
/// Each probe runs on fresh hosts, on a built cluster and after removal, and must give an answer
/// there. With a fault injected, the probe must give the same answer or none.
@Timeout(600)
class EveryQuestionTest {
  /// The faults to inject. Exit statuses 1 and 2 are omitted because many programs use them to mean
  /// "no".
  private static final Map<String, Faults.Effect> TROUBLES =
      Map.of(
          "missing", new Faults.Fail(127, "not found"),
          "refused", new Faults.Fail(126, "Permission denied"),
          "killed", new Faults.Fail(137, ""),
          "silent", new Faults.Say(""),
          "confused", new Faults.Say("?!\n"));

  /// Programs for which exit status 0 with no output is a valid answer.
  private static final Set<String> MAY_BE_SILENT =
      Set.of(
          "grep",
          "cmp",
          "find",
          "sed",
          "wipefs",
          "drbdadm",
          "drbdmeta",
          "losetup",
          "timeout",
          "bash",
          "firewall-cmd");

  /// Programs whose output is only for humans, so probes use only their exit status.
  private static final Set<String> ONLY_STATUS =
      Set.of("service", "chkconfig", "apt-cache", "modinfo");

  /// Probes whose output is only displayed: when the nodes disconnected, and when each was last
  /// written to. All other probes must validate their output.
  private static final Set<String> ONLY_SHOWN = Set.of("parted", "written");

  /// Probes for which wrong output is harmless. If files seem to have changed since they were
  /// recorded, their timestamps are checked before any restart. The state of the resource group is
  /// shown to the user in full.
  private static final Pattern LOOKED_AT_AGAIN =
      Pattern.compile(".*-started|verified|group-running");

  private static final String MARK = "FUTAGO_ASKED";

  private final List<String> wrong = new ArrayList<>();

  @Tag("medium")
  @ParameterizedTest
  @EnumSource(names = "DEBIAN_COROSYNC")
  void isAnsweredRightlyOrNotAtAll(PlatformName platform) throws Exception {
    try (var cluster = new SimulatedCluster(platform)) {
      look(cluster, "new");
      cluster.apply();
      look(cluster, "built");
      cluster.remove(false);
      look(cluster, "removed");
    }
    assertThat(wrong).isEmpty();
  }

  @Tag("slow")
  @ParameterizedTest
  @EnumSource(names = "DEBIAN_COROSYNC", mode = EnumSource.Mode.EXCLUDE)
  void elsewhereToo(PlatformName platform) throws Exception {
    isAnsweredRightlyOrNotAtAll(platform);
  }

  private void look(SimulatedCluster cluster, String state) throws Exception {
    try (var access = new SimulationAccess(cluster.simulation);
        Site site = access.open()) {
      for (Plan plan :
          List.of(site.installation(Secret.of("a password of postgres's")), site.removal(false))) {
        for (NodeSpec node : plan.spec().nodes()) {
          Machine machine = cluster.simulation.machine(node.name());
          for (Probe probe : questions(plan, node)) {
            look(machine, probe, state);
          }
        }
      }
    }
  }

  private static Iterable<Probe> questions(Plan plan, NodeSpec node) {
    var probes = new LinkedHashMap<String, Probe>();
    plan.steps().stream()
        .flatMap(step -> FactReader.probesOf(plan, step, node))
        .filter(probe -> !(ONLY_SHOWN.contains(probe.name()) && isOpen(probe)))
        .forEach(probe -> probes.putIfAbsent(probe.name(), probe));
    return probes.values();
  }

  /// Returns whether the probe accepts any output as an answer, as display-only probes do.
  private static boolean isOpen(Probe probe) {
    return new Facts("it", Map.of(probe.name(), new Answer(77, "?!"))).isAnswered(probe);
  }

  private void look(Machine machine, Probe probe, String state) throws InterruptedException {
    var programs = new LinkedHashSet<String>();
    Faults.Fault recorder =
        machine.faults().addTo(process -> note(programs, process), new Faults.Hang());
    if (isOpen(probe)) {
      wrong.add(probe.name() + " takes anything for an answer");
      return;
    }
    Optional<Answer> sound = ask(machine, probe);
    machine.faults().remove(recorder);
    String where = "%s, %s: %s".formatted(state, machine.name(), probe.name());
    if (sound.isEmpty()) {
      wrong.add(where + " is not answered: " + said(machine, probe));
      return;
    }
    for (String program : programs.stream().filter(each -> !each.equals("sh")).toList()) {
      for (var trouble : TROUBLES.entrySet()) {
        boolean lies = trouble.getValue() instanceof Faults.Say;
        if ((lies && LOOKED_AT_AGAIN.matcher(probe.name()).matches())
            || (lies && ONLY_STATUS.contains(program))
            || (trouble.getKey().equals("silent") && MAY_BE_SILENT.contains(program))) {
          continue;
        }
        Faults.Fault fault =
            machine
                .faults()
                .addTo(
                    process -> isAsked(process) && process.argv().getFirst().equals(program),
                    trouble.getValue());
        Optional<Answer> answer = ask(machine, probe);
        machine.faults().remove(fault);
        if (answer.filter(each -> !isSame(each, sound.get())).isPresent()) {
          wrong.add(
              "%s says %s, not %s, with %s %s"
                  .formatted(where, answer.get(), sound.get(), program, trouble.getKey()));
        }
      }
    }
  }

  /// Records the program's name and returns false, so that the fault never triggers.
  private static boolean note(Set<String> programs, SimProcess process) {
    if (isAsked(process)) {
      programs.add(process.argv().getFirst());
    }
    return false;
  }

  /// Returns whether the probe started the process. The cluster's own processes get no faults.
  private static boolean isAsked(SimProcess process) {
    return process.environment().containsKey(MARK);
  }

  private static boolean isSame(Answer one, Answer other) {
    return one.status() == other.status() && one.output().equals(other.output());
  }

  /// Runs the probe and returns its answer, or empty if the answer is not valid.
  private static Optional<Answer> ask(Machine machine, Probe probe) throws InterruptedException {
    Answer answer = said(machine, probe);
    return Stream.of(answer)
        .filter(each -> new Facts("it", Map.of(probe.name(), each)).isAnswered(probe))
        .findFirst();
  }

  private static Answer said(Machine machine, Probe probe) throws InterruptedException {
    Outcome outcome =
        machine
            .launcher()
            .run(
                "root",
                new byte[0],
                List.of("sh", "-c", probe.script()),
                Map.of(MARK, "yes"),
                _ -> {});
    return new Answer(outcome.status(), outcome.output().strip(), outcome.error());
  }
}
