package futago.stage.backup;

import futago.command.Content;
import futago.command.FileMode;
import futago.command.FileScripts;
import futago.command.Run;
import futago.command.Secret;
import futago.command.Shell;
import futago.command.Template;
import futago.command.WriteFile;
import futago.remote.CommandResult;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.spec.BackupRepository;
import futago.spec.ClusterSpec;
import futago.spec.OffsiteLocation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Paths and invocation of the witness's program that copies the [Vault] off-site
/// (`installer-resources/offsite`).
public record OffsiteProgram(ClusterSpec spec) {
  static final String PROGRAMS = "/usr/local/lib/futago-offsite";
  static final String MAIN = "futago-offsite.sh";

  /// The main file is written after its parts.
  static final List<String> PARTS =
      List.of("settings.sh", "location.sh", "remote.sh", "status.sh", "copy.sh", "drill.sh", MAIN);

  String serviceName() {
    return "futago-offsite-" + spec.name();
  }

  String directory() {
    return PROGRAMS + "/" + spec.name();
  }

  /// Has the password, and is for root only.
  String stateDirectory() {
    return "/var/lib/" + serviceName();
  }

  /// Has the password in rclone's configuration.
  String workDirectory() {
    return "/run/" + serviceName();
  }

  String statusFile() {
    return Vault.directoryOf(spec) + "/offsite";
  }

  /// Where a drill puts what it has downloaded.
  String drillDirectory() {
    return Vault.directoryOf(spec) + ".drill";
  }

  private String main() {
    return directory() + "/" + MAIN;
  }

  String unit() {
    return "/etc/systemd/system/" + serviceName() + ".service";
  }

  List<String> paths() {
    return Stream.concat(PARTS.stream().map(part -> directory() + "/" + part), Stream.of(unit()))
        .toList();
  }

  List<WriteFile> files() {
    var values = new HashMap<>(location(spec.offsite().orElseThrow()));
    values.put("cluster", spec.name());
    values.put("keepDays", spec.backup().orElseThrow().keepDays());
    values.put("vault", Vault.directoryOf(spec));
    values.put("vaultProgram", Vault.programOf(spec));
    values.put("stamp", destinationStamp());
    values.put("state", stateDirectory());
    values.put("work", workDirectory());
    values.put("program", main());
    var files = new ArrayList<WriteFile>();
    for (String part : PARTS) {
      files.add(
          WriteFile.text(directory() + "/" + part, Template.render("offsite/" + part, values))
              .with(part.equals(MAIN) ? FileMode.EXECUTABLE : FileMode.PUBLIC));
    }
    files.add(WriteFile.text(unit(), Template.render("offsite/futago-offsite.service", values)));
    return files;
  }

  /// Returns the values of `location.sh`.
  static Map<String, Object> location(OffsiteLocation place) {
    Optional<BackupRepository> server = place.server();
    String region = place.region().or(() -> server.map(BackupRepository::defaultRegion)).orElse("");
    return Map.of(
        "kind", place.kind().id(),
        "host", Shell.quote(server.map(BackupRepository::bracketedHost).orElse("")),
        "port", server.map(BackupRepository::port).orElse(0),
        "login", Shell.quote(place.user()),
        "directory", Shell.quote(server.map(BackupRepository::path).orElse("")),
        "region", Shell.quote(region),
        "label", Shell.quote(place.label()));
  }

  /// Identifies the destination that the stored password is for.
  String destinationStamp() {
    return FileScripts.digest(spec.offsite().orElseThrow().text()).substring(0, 16);
  }

  /// The program ends a transfer that stops progressing.
  Run call(String... arguments) {
    return Run.asRoot(Stream.concat(Stream.of(main()), Stream.of(arguments)).toList())
        .within(Run.NO_DEADLINE);
  }

  static Content input(Secret password) {
    return new Content.Confidential(password.line());
  }

  /// Returns a shell test for whether the witness has a login for this destination that the server
  /// has not rejected.
  String isLoggedIn() {
    return "grep -qsx %s %s/destination && ! grep -qs '^error .login' %s || exit 1"
        .formatted(destinationStamp(), stateDirectory(), statusFile());
  }

  /// Reads the password for this destination; empty if the witness has none that works.
  public Optional<Secret> password(RemoteNode witness)
      throws RemoteException, InterruptedException {
    CommandResult result =
        witness.run(Run.script(isLoggedIn() + "; cat \"$1\"", stateDirectory() + "/password"));
    return Optional.of(Secret.of(result.output().strip())).filter(_ -> result.succeeded());
  }
}
