package futago.stage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.model.Backups;
import futago.cluster.reading.BackupExample;
import futago.cluster.reading.BackupStatusQuery;
import futago.command.Run;
import futago.command.Shell;
import futago.command.WriteFile;
import futago.platform.program.BackupCause;
import futago.platform.program.BackupProgram;
import futago.spec.ClusterSpec;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// Runs `futago-backup` with the local PostgreSQL and pgBackRest. Everything is in one directory
/// and needs no network; the data and the repository each have their own tmpfs.
final class LocalDatabase {
  private final List<String> commandPrefix;
  private final String programs;
  private final Path home;
  private final ClusterSpec spec;

  /// @param size the size of each file system, such as `700m`
  LocalDatabase(Path home, String size) throws Exception {
    this(home, size, "", "printf '\\n' >login");
  }

  /// @param way the URL prefix before the repository's directory in `to`
  /// @param before shell code that sets up access to the repository and writes its secret to the
  ///   file `login`
  LocalDatabase(Path home, String size, String way, String before) throws Exception {
    this(List.of(), "/usr/lib/postgresql/15/bin", home, size, way + home + "/nas", before);
  }

  /// @param commandPrefix the words that make a command run on another host that sees `home`
  /// @param programs PostgreSQL's binary directory
  /// @param to the repository, as in `cluster.json`
  LocalDatabase(
      List<String> commandPrefix, String programs, Path home, String size, String to, String before)
      throws Exception {
    this.commandPrefix = commandPrefix;
    this.programs = programs;
    this.home = home;
    this.spec = BackupExample.spec("{\"to\": \"%s\", \"keepDays\": 7}".formatted(to));
    for (WriteFile file : new BackupFiles(spec).files(programs)) {
      Path path = Path.of(home + file.path());
      Files.createDirectories(path.getParent());
      Files.writeString(
          path,
          file.content()
              .shown()
              .replaceAll("/(usr/local/\\w+|etc|var/lib)/futago-backup", home + "$0")
              .replace(spec.drbd().mount(), home + "/disk")
              .replace("/var/run/postgresql", home + "/socket"));
    }
    must(
        """
        mkdir -p disk nas socket etc/futago-backup/conf.d var/lib/futago-backup; chmod -R a+rx .
        for each in disk nas; do mount -t tmpfs -o size=%s tmpfs $each; done
        chmod 755 disk; mkdir disk/data; chown postgres disk/data nas socket var/lib/futago-backup
        $as initdb -k -N -E UTF8 --locale=C
        printf "listen_addresses=''\\nunix_socket_directories='$PGHOST'\\narchive_mode=on\\n" >>$PGDATA/postgresql.conf
        $as pg_ctl start -l socket/log
        %s
        { echo 0123456789ABCDEFGHJKMNPQRSTV; cat login; echo .; } >secrets; futago-backup keep %s <secrets
        futago-backup notes; futago-backup begin
        """
            .formatted(size, before, spec.backup().orElseThrow().repository().kind().id()));
  }

  record Said(int status, String words) {}

  /// Runs a script as root in the test directory. Prefix a command with `$as` to run it as
  /// postgres.
  Said run(String script, String... arguments) throws Exception {
    Path log = Files.createTempFile(home, "said", "");
    var argv = new ArrayList<>(commandPrefix);
    argv.addAll(List.of("env", "--chdir=" + home, "sh", "-ec", script, "-"));
    argv.addAll(List.of(arguments));
    var builder = new ProcessBuilder(argv);
    builder
        .environment()
        .putAll(
            Map.of(
                "PATH",
                home + "/usr/local/sbin:" + programs + ":/usr/sbin:/usr/bin:/bin",
                "LC_ALL",
                "C",
                "PGHOST",
                home + "/socket",
                "PGUSER",
                "postgres",
                "PGDATA",
                home + "/disk/data",
                "as",
                "setpriv --reuid postgres --regid postgres --init-groups"));
    Process process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    assertThat(process.waitFor(10, TimeUnit.MINUTES)).as(script).isTrue();
    return new Said(
        process.exitValue(), new String(Files.readAllBytes(log), StandardCharsets.UTF_8).strip());
  }

  /// Runs a script and asserts success. The script goes through a file because Java passes
  /// non-ASCII arguments correctly only in some locales.
  String must(String script) throws Exception {
    Said said =
        run(
            ". \"$1\"",
            Files.writeString(Files.createTempFile(home, "script", ""), script).toString());
    assertThat(said.status()).as(script + "\n" + said.words()).isZero();
    return said.words();
  }

  /// Asserts that `futago-backup` fails with these arguments, and returns the cause.
  String cause(String words) throws Exception {
    BackupCause cause = failure(words);
    return cause.name().equals("other") ? cause.details() : cause.name();
  }

  BackupCause failure(String words) throws Exception {
    Said said = run("futago-backup " + words);
    assertThat(said.status()).as(said.words()).isNotZero();
    return BackupCause.of(BackupProgram.errorMessage(said.words()).orElse(said.words()));
  }

  /// Runs the repository check and returns its output.
  String trial() throws Exception {
    Run trial =
        new BackupFiles(spec)
            .checkRepository(BackupSecrets.NONE, "try", "trial", RepositoryCheck.TIMEOUT);
    return run("\"$@\" <secrets", trial.argv().toArray(String[]::new)).words();
  }

  String sql(String database, String sql) throws Exception {
    return must(
        "PGCLIENTENCODING=UTF8 PGDATABASE=%s psql -XAtq -c %s"
            .formatted(Shell.quote(database), Shell.quote(sql)));
  }

  /// Returns a recovery target after all writes so far, and in a later second than the end of the
  /// last backup.
  String moment() throws Exception {
    return Shell.quote(must("sleep 1.1; date '+%F %T.%6N%z'"));
  }

  /// Restores a temporary copy to the recovery target, then runs `futago-backup` with the given
  /// arguments.
  String restore(String moment, String words) throws Exception {
    return must("futago-backup copy last %s; futago-backup %s".formatted(moment, words));
  }

  /// Replaces all databases as `futago restore --everything` does, and returns the results.
  ///
  /// @param point the backup's label and the recovery target
  String restoreEverything(String point) throws Exception {
    return must(
        """
        futago-backup prepare %1$s; $as pg_ctl stop
        futago-backup exchange %1$s; $as pg_ctl start -l socket/log
        """
            .formatted(point));
  }

  /// Restores a temporary copy to the recovery target, and queries it.
  String queryCopy(String moment, String query) throws Exception {
    must("futago-backup copy last " + moment);
    return queryCopy(query);
  }

  String queryCopy(String query) throws Exception {
    return must("$as psql -XAt -h $PWD/var/lib/futago-backup/copy -c " + Shell.quote(query));
  }

  /// Makes all backups that much older.
  void passDays(int days) throws Exception {
    must(LocalVault.passDays("disk/futago-backup/ages", days));
  }

  /// Runs the half-hourly reading without its pauses.
  void readRepository() throws Exception {
    must(
        "sed -i s/READING_PAUSE_FACTOR=3/READING_PAUSE_FACTOR=0/"
            + " usr/local/lib/futago-backup/reading.sh; futago-backup check_archive; futago-backup"
            + " read_repository . || :");
  }

  /// Empties PostgreSQL's cache, so that queries see what is in the files.
  void restart() throws Exception {
    must("$as pg_ctl restart -m fast -l socket/log");
  }

  /// Puts the program's own directory on a file system of this size.
  void limitSystemDisk(String size) throws Exception {
    must(
        "mount -t tmpfs -o size=%s,uid=postgres,mode=700 tmpfs var/lib/futago-backup"
            .formatted(size));
  }

  /// Replaces functions of the program.
  void override(String functions) throws Exception {
    Files.writeString(home.resolve("usr/local/lib/futago-backup/z.sh"), functions);
    must("chmod a+r usr/local/lib/futago-backup/z.sh");
  }

  Backups state() throws Exception {
    return BackupStatusQuery.read("nas", false, Map.of("here", must("futago-backup state")));
  }

  void end() throws Exception {
    must(
        "set +e; futago-backup discard; $as pg_ctl stop -m immediate; umount -lq"
            + " var/lib/futago-backup; umount -l disk nas");
  }
}
