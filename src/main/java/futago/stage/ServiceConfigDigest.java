package futago.stage;

import futago.command.Action;
import futago.command.Facts;
import futago.command.Probe;
import futago.command.Run;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Tracks the configuration with which a service was last started. A service that reads its files
/// only at startup can be running with an outdated configuration, because a run can end between
/// writing a file and restarting the service.
///
/// @param service the service name without a suffix, such as `corosync`
/// @param files the files that the service reads at startup
/// @param read a command that prints the parts of those files whose change requires a restart
public record ServiceConfigDigest(String service, List<String> files, String read) {
  public ServiceConfigDigest {
    files = List.copyOf(files);
  }

  /// Tracks a service that must be restarted after any change to its files. A file can be missing,
  /// because an earlier release did not install it.
  public ServiceConfigDigest(String service, List<String> files) {
    this(
        service,
        files,
        "{ found=; for file in %s; do [ ! -e $file ] || found=\"$found $file\"; done; cat $found </dev/null; }"
            .formatted(String.join(" ", files)));
  }

  /// Tracks rsyslog, which reads the rules for the cluster log.
  public static ServiceConfigDigest rsyslog(String file) {
    return new ServiceConfigDigest("rsyslog", List.of(file));
  }

  private String digestFile() {
    return NodePaths.STATE + "/" + service + "-started";
  }

  private String digest() {
    return read + " | sha256sum";
  }

  /// Returns the command that records the digest of the current files after the service has
  /// started.
  public Run recordDigest() {
    return Run.script(
        "mkdir -p -m 0700 %s; %s > %s".formatted(NodePaths.STATE, digest(), digestFile()));
  }

  /// Returns a shell test that succeeds unless the service, if running, is certain to use the
  /// current files. The recorded digest can be lost, and restarting the membership layer causes an
  /// outage, so this test compares timestamps with the PID file instead. It uses ctime, because a
  /// copied file can keep an older mtime. If the comparison fails, the entire script exits with
  /// status 2.
  ///
  /// @param pidFile the file that the service writes when it starts
  public String mayHaveChanged(String pidFile) {
    String missing =
        Stream.concat(files.stream(), Stream.of(pidFile))
            .map(file -> "[ ! -e " + file + " ]")
            .collect(Collectors.joining(" || "));
    return "{ %s || { changed=$(find %s -newercm %s) || exit 2; case $changed in '') false ;; /*) ;; *) exit 2 ;; esac; }; }"
        .formatted(missing, String.join(" ", files), pidFile);
  }

  /// Returns the action that deletes the recorded digest. Run it before removing the files.
  public Action clear() {
    return Run.asRoot("rm", "-f", digestFile());
  }

  /// Returns the probe for whether the recorded digest matches the current files.
  public Probe probe() {
    return CommonProbes.matchesRecordedDigest(service + "-started", read, digestFile());
  }

  /// Whether the service was started with the current files.
  public boolean isCurrent(Facts facts) {
    return facts.yes(probe());
  }
}
