package futago.stage.install;

import futago.command.Probe;
import futago.engine.StepState;
import futago.spec.WatchdogUse;
import futago.stage.CheckContext;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import futago.stage.Witness;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The packages that a node needs, and which of them are missing.
record RequiredPackages(PlanInput input) {
  List<String> postgresql() {
    return input.platform().postgresqlPackages(input.spec().postgresql().version());
  }

  /// Returns Pacemaker and the other cluster packages.
  List<String> cluster() {
    return Stream.of(input.platform().clusterPackages(), Witness.packages(input.spec()))
        .flatMap(List::stream)
        .toList();
  }

  List<String> drbd() {
    List<String> tunnel = input.spec().usesTunnel() ? List.of("wireguard-tools") : List.of();
    return Stream.of(input.platform().drbd().packages(), tunnel).flatMap(List::stream).toList();
  }

  /// Returns the fence agent packages, if the nodes have fence devices.
  List<String> fencing() {
    return input.spec().nodes().stream()
        .flatMap(node -> node.fencing().stream())
        .flatMap(each -> input.platform().fencePackages().of(each.agent()).stream())
        .distinct()
        .toList();
  }

  List<String> all() {
    List<String> watchdog = input.watchdog() == WatchdogUse.ON ? List.of("sbd") : List.of();
    return Stream.of(
            postgresql(), cluster(), drbd(), input.platform().systemPackages(), fencing(), watchdog)
        .flatMap(List::stream)
        .toList();
  }

  /// Returns one probe for all packages, shared by every step of the stage.
  Probe installed() {
    return input.platform().packages().installed(all());
  }

  /// Returns a missing state that lists the packages that are not installed, or empty if all are.
  Optional<StepState> missing(List<String> wanted, CheckContext context) {
    return missingFrom(wanted, installed(), context);
  }

  /// Returns the final rule for a step: satisfied if all wanted packages are installed.
  Optional<StepState> state(List<String> wanted, CheckContext context) {
    return Optional.of(missing(wanted, context).orElseGet(StepState::satisfied));
  }

  /// Returns the missing state according to the output of the given `installed` probe, or empty if
  /// all packages are installed.
  static Optional<StepState> missingFrom(
      List<String> wanted, Probe installed, CheckContext context) {
    List<String> there = context.text(installed).lines().toList();
    return wanted.stream()
        .filter(name -> !there.contains(name + " installed"))
        .reduce((one, other) -> one + ", " + other)
        .map(names -> StepState.missing("stage.missing.packages", names));
  }

  /// Returns a step that is satisfied once the packages are installed.
  StepBuilder step(String id, List<String> wanted) {
    return StepBuilder.of(id).probing(installed()).rule(context -> state(wanted, context));
  }

  /// Installs one group of packages. As on the slides, PostgreSQL, Pacemaker with its messaging
  /// layer, and DRBD are separate steps, each with its own explanation.
  StepBuilder install(String id, List<String> wanted) {
    return step(id, wanted).runs(input.platform().packages().install(wanted));
  }

  /// The same for packages whose services are of no use with their default configuration.
  StepBuilder installStopped(String id, List<String> wanted) {
    return step(id, wanted).runs(input.platform().packages().installStopped(wanted));
  }
}
