package futago.spec;

import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Describes which failures a cluster survives as configured, and the most useful next improvement.
/// The preflight check, the form, the cluster diagram and the report all use it, so they agree.
///
/// @param isSafe whether split brain is prevented, whichever link fails
/// @param survives the failures that the cluster survives, in one sentence
/// @param next the recommended addition
public record Advice(boolean isSafe, Message survives, Message next) {
  /// Returns the advice for a cluster whose hosts have been inspected.
  public static Advice of(ClusterSpec spec, PlatformName platform, WatchdogUse watchdog) {
    return new Advice(
        spec.hasFenceDevices() || spec.witness().isPresent(),
        Message.of(survives(spec, watchdog), spec.firstNode().name(), spec.secondNode().name()),
        Message.of(platform.hasCorosync() ? next(spec, watchdog) : "spec.advice.no-more"));
  }

  /// Returns the advice for a cluster whose platform is known.
  public static Advice of(ClusterSpec spec, PlatformName platform) {
    return of(spec, platform, WatchdogUse.of(spec));
  }

  /// Returns the advice for the spec's platform, assuming Debian if the spec names none.
  public static Advice of(ClusterSpec spec) {
    return of(spec, spec.platform().orElse(PlatformName.DEBIAN_COROSYNC));
  }

  /// Returns a warning if no client network overlaps the virtual IP's network, which is usually a
  /// mistake.
  public static Optional<Message> aboutClients(ClusterSpec spec) {
    String own = spec.virtualIpNetwork();
    return spec.postgresql().clients().stream().anyMatch(each -> Networks.overlap(each, own))
        ? Optional.empty()
        : Optional.of(Message.of("spec.advice.clients", own, spec.postgresql().clientsInOneLine()));
  }

  /// Returns a warning for each secret in the options of a fence device, such as an IPMI key.
  public static List<Message> aboutFenceSecrets(ClusterSpec spec) {
    var warnings = new ArrayList<Message>();
    for (NodeSpec node : spec.nodes()) {
      for (String option : node.fencing().map(FencingSpec::exposedSecrets).orElse(List.of())) {
        warnings.add(Message.of("cli.exposed", node.name(), option));
      }
      for (String option : node.fencing().map(FencingSpec::additionalSecrets).orElse(List.of())) {
        warnings.add(Message.of("cli.exposed-additional", node.name(), option));
      }
    }
    return warnings;
  }

  /// Whether [#next] names something that can be added.
  public boolean addsSomething() {
    return !Set.of("spec.advice.enough", "spec.advice.no-more", "spec.advice.check-watchdog")
        .contains(next.key());
  }

  private static String survives(ClusterSpec spec, WatchdogUse watchdog) {
    if (spec.hasWitnessAndFenceDevices()) {
      return switch (watchdog) {
        case ON -> "spec.advice.watchdog";
        case UNKNOWN -> "spec.advice.watchdog-unknown";
        case OFF, UNSUPPORTED -> "spec.advice.switch";
      };
    }
    if (spec.hasFenceDevices()) {
      return "spec.advice.switch";
    }
    if (spec.witness().isPresent()) {
      return "spec.advice.witness";
    }
    return spec.hasReplicationNetwork() ? "spec.advice.two-links" : "spec.advice.one-link";
  }

  /// Following the advice must never prevent an automatic failover, so it adds no fence device.
  private static String next(ClusterSpec spec, WatchdogUse watchdog) {
    if (spec.witness().isEmpty()) {
      return "spec.advice.add-witness";
    }
    String afterWitness =
        spec.hasReplicationNetwork() ? "spec.advice.enough" : "spec.advice.add-link";
    if (!spec.hasFenceDevices()) {
      return afterWitness;
    }
    return switch (watchdog) {
      case ON -> afterWitness;
      case OFF -> "spec.advice.add-watchdog";
      case UNSUPPORTED -> "spec.advice.witness-alone";
      case UNKNOWN -> "spec.advice.check-watchdog";
    };
  }
}
