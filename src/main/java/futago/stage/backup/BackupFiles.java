package futago.stage.backup;

import futago.command.Action;
import futago.command.FileMode;
import futago.command.FileScripts;
import futago.command.Probe;
import futago.command.Run;
import futago.command.Shell;
import futago.command.Template;
import futago.command.WriteFile;
import futago.platform.PostgresqlScripts;
import futago.platform.program.BackupProgram;
import futago.platform.program.NodeLibrary;
import futago.platform.program.VersionRecord;
import futago.spec.BackupRepository;
import futago.spec.BackupSpec;
import futago.spec.ClusterSpec;
import futago.spec.WitnessRepository;
import futago.text.Message;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The files that backups need on a node. pgBackRest's default configuration file is not among
/// them, because it belongs to the user.
record BackupFiles(ClusterSpec spec) {
  static final String PARTS = "/usr/local/lib/futago-backup";
  static final String TIMER = "futago-backup.timer";
  private static final String UNITS = "/etc/systemd/system/";
  private static final String CONFIGURATION = BackupProgram.SETTINGS + "/pgbackrest.conf";

  /// The part that every release has installed.
  static final String ARCHIVE_PART = PARTS + "/archive.sh";

  private static final Map<String, Object> SUPERUSER =
      Map.of("superuser", PostgresqlScripts.part("superuser"));

  /// The files with the program's functions. They contain no settings and work with the main file
  /// of any release. Files that earlier releases lack come first, because WAL archiving continues
  /// during an update.
  private static final List<String> PART_FILES =
      Stream.of(
              "uptime",
              "ages",
              "time-index",
              "periods",
              "position",
              "future",
              "reading",
              "inspection",
              "switch",
              "spool",
              "offsite",
              "stored-spec",
              "vault",
              "history",
              "replay",
              "collation",
              "result",
              "space",
              "scratch",
              "job",
              "private-server",
              "loader",
              "behavior",
              "launcher",
              "supervisor",
              "partial",
              "transfer",
              "results",
              "versions",
              "connection",
              "marker",
              "files",
              "configuration",
              "temporary",
              "startup",
              "verification",
              "functions",
              "catalog",
              "writer",
              "holes",
              "retention",
              "load",
              "sandbox",
              "recovery",
              "selection",
              "take",
              "staging",
              "database",
              "drill",
              "copy",
              "replace",
              "archive",
              "backups",
              "cluster",
              "host",
              "setup")
          .map(part -> PARTS + "/" + part + ".sh")
          .toList();

  /// All files, each generated from the template of the same name. The main program is written
  /// after its parts.
  static final List<String> ALL =
      Stream.concat(
              PART_FILES.stream(),
              Stream.of(
                  CONFIGURATION,
                  UNITS + "futago-backup.service",
                  UNITS + TIMER,
                  BackupProgram.PATH))
          .toList();

  /// Writes only the function files, which contain no settings.
  static List<Action> parts() {
    return PART_FILES.stream().<Action>map(path -> filled(path, SUPERUSER)).toList();
  }

  private static WriteFile filled(String path, Map<String, Object> values) {
    return WriteFile.text(
        path,
        Template.render(NodeLibrary.resource("backup", path.replaceFirst(".*/", "")), values));
  }

  /// Returns all files with their content.
  ///
  /// @param programs PostgreSQL's binary directory
  List<WriteFile> files(String programs) {
    Map<String, Object> values = common();
    values.putAll(SUPERUSER);
    values.putAll(
        Map.of(
            "programs",
            programs,
            "port",
            spec.postgresql().port(),
            "repository",
            repository(),
            "data",
            spec.drbd().mount() + "/data",
            "at",
            backup().at(),
            "keepDays",
            backup().keepDays(),
            "place",
            digest(),
            "vaultStatus",
            WitnessRepository.isUsedBy(spec) ? Vault.statusFile(spec) : ""));
    return ALL.stream()
        .map(path ->
            path.equals(BackupProgram.PATH)
                ? WriteFile.text(
                        path,
                        VersionRecord.stamped(
                            path, Template.render("backup/futago-backup.sh", values)))
                    .with(FileMode.EXECUTABLE)
                : filled(path, values))
        .toList();
  }

  /// Checks whether a node already backs up to this repository.
  Probe inUse() {
    return Probe.yesOrNo(
        "backups-go-there",
        "[ -e %1$s ] || exit 1; grep -q '/proof-%2$s$' %1$s"
            .formatted(BackupProgram.PATH, digest()));
  }

  private String digest() {
    return FileScripts.digest(backup().to()).substring(0, 8);
  }

  /// Returns the command that tests the repository; see `try.sh`.
  ///
  /// @param timeout the timeout for one request
  Run checkRepository(BackupSecrets secrets, String mode, String name, Duration timeout) {
    BackupRepository place = backup().repository();
    Map<String, Object> values = common();
    values.putAll(
        Map.of(
            "path",
            Shell.quote(place.path()),
            "port",
            place.port(),
            "user",
            Shell.quote(place.user()),
            "region",
            region(),
            "patience",
            timeout.toSeconds(),
            "ssh",
            place.kind().usesSsh(),
            "postgresql",
            spec.postgresql().version(),
            "login",
            Shell.quote(
                place.user()
                    + "@"
                    + (place.kind() == BackupRepository.Kind.HOST
                        ? place.host()
                        : place.bracketedHost())),
            "endpoint",
            Shell.quote("https://" + place.bracketedHost() + ":" + place.port())));
    values.put("copied", false);
    values.put("signing", Template.render("scripts/s3-signature.sh", Map.of()));
    values.put(
        "authority",
        Shell.quote(place.bracketedHost() + (place.port() == 443 ? "" : ":" + place.port())));
    return Run.script(Template.render("backup/try.sh", values), mode, name)
        .withInput(secrets.input())
        .withBrief(
            Message.of("stage.brief.trial"),
            switch (place.kind()) {
              case SHARE -> "stat -f " + values.get("path");
              case SFTP -> "sftp -P " + place.port() + " " + values.get("login");
              case HOST ->
                  "ssh -p %d %s pgbackrest version".formatted(place.port(), values.get("login"));
              case S3 ->
                  "curl -K headers %s%s".formatted(values.get("endpoint"), values.get("path"));
            });
  }

  /// Returns the command that evaluates a copy of the repository's `archive.info`, with the output
  /// of [#checkRepository].
  ///
  /// @param info the file in Base64; empty if it does not exist
  Run checkCopy(BackupSecrets secrets, String freeBytes, String info) {
    Map<String, Object> values = common();
    values.put(backup().repository().kind().id(), false);
    values.putAll(Map.of("copied", true, "ssh", false, "path", "", "patience", 0));
    return Run.script(Template.render("backup/try.sh", values), freeBytes, info)
        .withInput(secrets.input());
  }

  private Map<String, Object> common() {
    var values =
        new HashMap<String, Object>(
            Map.of(
                "self",
                BackupProgram.PATH,
                "parts",
                PARTS,
                "settings",
                BackupProgram.SETTINGS,
                "own",
                BackupProgram.STATE_DIRECTORY,
                "stanza",
                spec.name(),
                "mount",
                Shell.quote(spec.drbd().mount())));
    for (BackupRepository.Kind kind : BackupRepository.Kind.values()) {
      values.put(kind.id(), kind == backup().repository().kind());
    }
    return values;
  }

  private List<String> repository() {
    BackupRepository place = backup().repository();
    return switch (place.kind()) {
      // "cifs" is "posix" without links, which some shares do not support.
      case SHARE -> List.of("type=cifs", "path=" + place.path());
      case SFTP ->
          List.of(
              "type=sftp",
              "path=" + place.path(),
              "sftp-host=" + place.host(),
              "sftp-host-port=" + place.port(),
              "sftp-host-user=" + place.user(),
              "sftp-host-key-hash-type=sha256",
              "sftp-private-key-file=" + BackupProgram.SETTINGS + "/identity",
              "sftp-known-host=" + BackupProgram.SETTINGS + "/known_hosts");
      case HOST ->
          List.of(
              "path=" + place.path(),
              "host=" + place.host(),
              "host-port=" + place.port(),
              "host-user=" + place.user());
      case S3 ->
          List.of(
              "type=s3",
              "path=" + place.path().replaceFirst("/[^/]+/?", "/"),
              "s3-bucket=" + place.path().split("/", -1)[1],
              "s3-endpoint=" + place.bracketedHost(),
              "storage-port=" + place.port(),
              "s3-uri-style=path",
              "s3-region=" + region(),
              "s3-key=" + place.user());
    };
  }

  private String region() {
    return backup().region().orElseGet(backup().repository()::defaultRegion);
  }

  private BackupSpec backup() {
    return spec.backup().orElseThrow();
  }
}
