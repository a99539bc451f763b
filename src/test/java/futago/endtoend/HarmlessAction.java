package futago.endtoend;

import java.util.List;

/// Something that an owner does to a database server, and that PostgreSQL alone tolerates.
/// `native/harmless-actions.sh` carries it out.
///
/// @param outcome what the cluster must make of it
/// @param report a regular expression for what `futago-health` or `futago-guard` must report; empty
///   if they must have no warning
record HarmlessAction(String name, Outcome outcome, String report) {
  /// In every case, the server keeps running and unlogged rows survive.
  enum Outcome {
    /// No outage is recorded, and a switchover works.
    SERVES,
    /// New clients really wait or are rejected for a while. Afterward, a switchover works.
    CLIENTS_WAIT,
    /// No outage is recorded, and a switchover is refused.
    REFUSES_SWITCHOVER
  }

  static List<HarmlessAction> all() {
    return List.of(
        quiet("no-login-shell"),
        quiet("account-locked"),
        quiet("su-restricted"),
        quiet("home-closed"),
        quiet("psqlrc"),
        quiet("hidden-processes"),
        quiet("full-host-name"),
        reported("ping-blocked-on-active", "network filtered"),
        reported("ping-blocked-on-standby", "network filtered"),
        reported("port-only-for-clients", "server serving-others"),
        reported("local-passwords", "local-login.*no password supplied"),
        reported("local-logins-rejected", "local-login.*pg_hba.conf rejects"),
        reported("monitor-role-rejected", "state denied"),
        reported("monitor-role-needs-kerberos", "state denied"),
        reported("socket-deleted", "local-login"),
        quiet("template-dropped"),
        reported("maintenance-database-closed", "local-login.*not currently accepting"),
        quiet("maintenance-database-read-only"),
        quiet("read-only-except-application"),
        quiet("statistics-revoked"),
        reported("database-list-revoked", "limited.*permission denied for table pg_database"),
        reported("logical-messages-revoked", "limited.*pg_logical_emit_message"),
        quiet("public-privileges-revoked"),
        quiet("short-timeouts"),
        quiet("audit-logging"),
        quiet("sessions-terminated"),
        quiet("statistics-reset"),
        quiet("vacuum-everything"),
        quiet("reindex-catalogs"),
        quiet("dump-everything"),
        quiet("base-backup"),
        blocking("vacuum-behind-open-transaction", "state no-answer.*server busy-lock"),
        blocking("lock-wait-without-titles", "state no-answer.*server busy-load"),
        reported("lock-in-maintenance-database", "state denied true.*server busy-lock"),
        quiet("japanese-messages"),
        blocking("full-server-in-japanese", "state rejected"),
        quiet("sleeping-subscriber"),
        quiet("unresponsive-foreign-server"),
        quiet("extension-on-both"),
        quiet("unused-extension-on-active"),
        quiet("leftover-function"),
        quiet("unused-settings"),
        unready("extension-only-on-active", "citext"),
        unready("other-library-on-standby", "lo_manage"),
        unready("plugin-only-on-active", "plugins/tcn"),
        unready("dependency-missing-on-standby", "uuid-ossp"),
        unready("locale-only-on-active", "de_DE.UTF-8"),
        unready("time-zone-only-on-active", "Japan"),
        unready("include-only-on-active", "/etc/tuning.conf"),
        unready("log-directory-only-on-active", "/var/log/pgsql"),
        unready("log-directory-missing", "/var/log/pgsql"),
        unready("tablespace-on-system-disk", "/var/lib/fast"),
        unready("link-only-on-active", "/var/lib/linked"),
        unready("key-readable-on-standby", "/etc/db.key"),
        unready("data-directory-opened", "mode 0700"),
        unready("other-user-id-on-standby", "/mnt/pgsql-data/data"));
  }

  private static HarmlessAction quiet(String name) {
    return new HarmlessAction(name, Outcome.SERVES, "");
  }

  private static HarmlessAction reported(String name, String report) {
    return new HarmlessAction(name, Outcome.SERVES, report);
  }

  private static HarmlessAction blocking(String name, String report) {
    return new HarmlessAction(name, Outcome.CLIENTS_WAIT, report);
  }

  /// The refusal must name the same thing as the warning.
  private static HarmlessAction unready(String name, String missing) {
    return new HarmlessAction(name, Outcome.REFUSES_SWITCHOVER, missing);
  }
}
