package futago.operation.update;

import futago.cluster.model.ClusterStatus;
import futago.command.Content;
import futago.command.Run;
import futago.command.Shell;
import futago.command.Template;
import futago.platform.PackageManager;
import futago.platform.Platform;
import futago.platform.Platforms;
import futago.platform.program.NodeLibrary;
import futago.spec.BackupRepository;
import futago.spec.ClusterSpec;
import futago.spec.PlatformName;
import futago.text.Message;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Builds the calls of the update script. Each call sends the script along, so it works on a
/// cluster that any release has built.
record UpdateScript(ClusterSpec spec, Platform platform) {
  static final String PGBACKREST = "pgbackrest";

  /// Creates the script for the platform in the status, which must be known.
  static UpdateScript of(ClusterSpec spec, ClusterStatus status) {
    return new UpdateScript(spec, Platforms.planned(status.platform().orElseThrow(), spec));
  }

  /// Whether backups go to a host that must run the same pgBackRest version as the nodes.
  boolean hasRepositoryHost() {
    return spec.backup()
        .filter(backup -> backup.repository().kind() == BackupRepository.Kind.HOST)
        .isPresent();
  }

  Run survey() {
    return call("survey");
  }

  /// Like {@link #survey}, but uses the package lists that the node already has.
  Run surveyCached() {
    return call("survey", "cached");
  }

  Run download() {
    return call("download")
        .withRetries()
        .withBrief(
            Message.of("updates.brief.download"),
            usesApt()
                ? "apt-get --download-only --with-new-pkgs upgrade"
                : "dnf --downloadonly upgrade");
  }

  Run upgradePgBackRest() {
    return call("upgrade-excluded")
        .withBrief(
            Message.of("updates.brief.pgbackrest"),
            usesApt() ? "apt-get --only-upgrade install pgbackrest" : "dnf upgrade pgbackrest");
  }

  Run begin() {
    return call("begin")
        .withBrief(Message.of("updates.brief.begin"), "touch /var/lib/futago/update/in-progress");
  }

  Run install(List<String> rejectedKernels) {
    return call(Stream.concat(Stream.of("install"), rejectedKernels.stream())
            .toArray(String[]::new))
        .within(Duration.ofHours(3))
        .withBrief(
            Message.of("updates.brief.install"),
            "systemctl stop pacemaker corosync",
            usesApt() ? "apt-get --with-new-pkgs upgrade" : "dnf upgrade");
  }

  Run installOnWitness() {
    return call("install-on-witness")
        .within(Duration.ofHours(3))
        .withBrief(
            Message.of("updates.brief.witness"),
            usesApt() ? "apt-get --with-new-pkgs upgrade" : "dnf upgrade");
  }

  /// Exits with status 1 if no reboot is needed.
  Run rebootIsDue() {
    return call("reboot-is-due")
        .withBrief(Message.of("updates.brief.reboot-is-due"), "test -e /run/reboot-required");
  }

  /// Fails unless the kernel of the next boot has a DRBD module with this major version.
  Run checkKernel(String series) {
    return call("check-kernel", series)
        .withBrief(Message.of("updates.brief.kernel", series), "modinfo -k KERNEL -F version drbd");
  }

  Run testPostgresql() {
    return call("test-postgresql")
        .withBrief(
            Message.of("updates.brief.test"),
            "initdb --pgdata=SCRATCH",
            "postgres --single -D SCRATCH");
  }

  Run finish() {
    return call("finish")
        .withBrief(Message.of("updates.brief.finish"), "rm /var/lib/futago/update/in-progress");
  }

  /// Returns the command with which an administrator restores the previous packages.
  String rollbackCommand() {
    return usesApt()
        ? "apt-get install --allow-downgrades $(cat /var/lib/futago/update/previous-versions)"
        : "dnf history undo last";
  }

  /// Returns the directory of PostgreSQL's programs.
  String programs() {
    return platform.postgresqlPrograms(spec.postgresql().version());
  }

  private boolean usesApt() {
    return platform.name() != PlatformName.EL_COROSYNC;
  }

  private Run call(String... arguments) {
    return callWith("", arguments);
  }

  /// Calls a verb of the script with further functions.
  Run callWith(String functions, String... arguments) {
    Map<String, String> values =
        Map.of(
            "mount", Shell.quote(spec.drbd().mount()),
            "programs", Shell.quote(programs()),
            "version", spec.postgresql().version(),
            "excluded", hasRepositoryHost() ? PGBACKREST : "");
    String script =
        Template.render(usesApt() ? "update/apt.sh" : "update/dnf.sh", values)
            + NodeLibrary.text("job")
            + functions
            + Template.render("update/update.sh", values);
    return Run.asRoot(Stream.concat(Stream.of("bash", "-s", "--"), Stream.of(arguments)).toList())
        .withInput(new Content.Text(script))
        .within(PackageManager.TIMEOUT);
  }
}
