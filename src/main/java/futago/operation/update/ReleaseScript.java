package futago.operation.update;

import futago.command.Run;
import futago.command.Shell;
import futago.command.Template;
import futago.platform.OsRelease;
import futago.platform.Platform;
import futago.platform.Platforms;
import futago.text.Message;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Builds the calls of the script that takes a machine from Debian 12 to 13.
///
/// @param isForWitness whether the machine has no cluster software and no fence agents
record ReleaseScript(UpdateScript update, boolean isForWitness) {
  static final Platform OLD = debian(NodeRelease.OLD_VERSION);
  static final Platform NEW = debian(NodeRelease.NEW_VERSION);

  /// Debian 13 moves the older time zone names, such as `Japan`, and the kernel's default settings
  /// into packages that an upgrade does not install.
  private static final List<String> SPLIT_OFF = List.of("tzdata-legacy", "linux-sysctl-defaults");

  ReleaseScript(UpdateScript update) {
    this(update, false);
  }

  private static Platform debian(String version) {
    return Platforms.of(new OsRelease("debian", version, ""), "").orElseThrow();
  }

  Run state() {
    return call("state");
  }

  Run survey() {
    return isForWitness ? call("survey", "witness") : call("survey");
  }

  Run download() {
    return call("download")
        .withRetries()
        .within(Duration.ofHours(6))
        .withBrief(Message.of("updates.brief.download"), "apt-get --download-only full-upgrade");
  }

  Run install() {
    return call("install")
        .within(Duration.ofHours(6))
        .withBrief(
            Message.of("release.brief.install"),
            "systemctl stop pacemaker corosync",
            renameSuites(),
            fullUpgrade());
  }

  Run installOnWitness() {
    return call("install-on-witness")
        .within(Duration.ofHours(6))
        .withBrief(Message.of("release.brief.install"), renameSuites(), fullUpgrade());
  }

  private static String renameSuites() {
    return "sed -i s/%s/%s/ /etc/apt/sources.list".formatted(OLD.codename(), NEW.codename());
  }

  private String fullUpgrade() {
    return "apt-get full-upgrade " + String.join(" ", extraPackages());
  }

  /// Exits with status 1 if the machine has rebooted since the installation.
  Run rebootIsDue() {
    return call("reboot-is-due")
        .withBrief(
            Message.of("release.brief.reboot-is-due"), "cat /proc/sys/kernel/random/boot_id");
  }

  Run unblock() {
    return removal("unblock", "blocked");
  }

  Run finish() {
    return removal("finish", "started");
  }

  Run verified() {
    return removal("verified", "unverified");
  }

  private Run removal(String verb, String marker) {
    return call(verb)
        .withBrief(Message.of("release.brief.marker"), "rm /var/lib/futago/release/" + marker);
  }

  /// Each fence agent has its own package in the new release.
  private List<String> extraPackages() {
    Stream<String> ofAgents =
        packagedAgents().stream().flatMap(agent -> NEW.fencePackages().of(agent).stream());
    return Stream.concat(SPLIT_OFF.stream(), ofAgents).distinct().toList();
  }

  private List<String> packagedAgents() {
    return update.spec().nodes().stream()
        .filter(_ -> !isForWitness)
        .flatMap(node -> node.fencing().stream())
        .map(device -> device.agent())
        .filter(agent -> !NEW.fencePackages().of(agent).isEmpty())
        .distinct()
        .toList();
  }

  private Run call(String verb, String... arguments) {
    String functions =
        Template.render(
            "update/release.sh",
            Map.of(
                "oldRelease",
                OLD.codename(),
                "newRelease",
                NEW.codename(),
                "newVersionId",
                NodeRelease.NEW_VERSION,
                "extraPackages",
                Shell.quote(extraPackages()),
                "fenceAgents",
                Shell.quote(packagedAgents())));
    return update.callWith(
        functions,
        Stream.concat(Stream.of("release-" + verb), Stream.of(arguments)).toArray(String[]::new));
  }
}
