package futago.stage.postgresql;

import futago.command.Content;
import futago.command.Probe;
import futago.command.Run;
import futago.command.Shell;
import futago.command.Template;
import futago.engine.Target;
import futago.platform.Superuser;
import futago.platform.SuperuserGroup;
import futago.platform.program.HealthProgram;
import futago.spec.AccessSpec;
import futago.spec.ClusterSpec;
import futago.stage.CheckContext;
import futago.stage.CommonProbes;
import futago.stage.NodePaths;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import java.util.ArrayList;
import java.util.Map;

/// Configures database access: the `pg_hba.conf` rules, the application role and the database that
/// it owns. An existing role or database is left unchanged.
public final class Access {
  /// The marker file that records that the database has once responded over the network.
  static final String REACHED = NodePaths.STATE + "/postgresql-reached";

  /// Reads the password and rejects an empty one, or a line truncated by a broken connection.
  /// Callers pass the password on through a new pipe, because the standard input inherited from su
  /// belongs to root and postgres cannot open it by name.
  static final String READ_PASSWORD =
      "IFS= read -r password || { echo \"the password did not come whole: it has no line break\""
          + " >&2; exit 1; }\n"
          + "[ -n \"$password\" ] || { echo \"the database needs a password: set"
          + " FUTAGO_POSTGRES_PASSWORD\" >&2; exit 1; }";

  private final PlanInput input;
  private final AccessSpec access;
  private final String port;

  Access(PlanInput input) {
    this.input = input;
    this.access = input.spec().postgresql().access();
    // A new port takes effect later, when Pacemaker restarts the server.
    this.port =
        input
            .changes()
            .formerValue("postgresql.port")
            .orElse(Integer.toString(input.spec().postgresql().port()));
  }

  /// Queries whether the application role and its database exist. A stopped server cannot be
  /// queried; `tried` means that it has been tested and is waiting for Pacemaker to start it.
  public static Probe probe(ClusterSpec spec) {
    AccessSpec access = spec.postgresql().access();
    String select =
        "SELECT 'owner' FROM pg_roles WHERE rolname = '%s' UNION ALL SELECT 'database' FROM pg_database WHERE datname = '%s'"
            .formatted(access.owner().orElse(""), access.database().orElse(""));
    return Probe.text(
        "application",
        "(tried|stopped|running( owner)?( database)?)?",
        Template.render(
            "scripts/application-state.sh",
            Map.of(
                "data",
                Shell.quote(spec.drbd().mount() + "/data"),
                "query",
                Shell.quote(Shell.quote(Superuser.psql(spec, "psql", "-At", "-c", select).argv())),
                "marker",
                REACHED)));
  }

  /// Returns whether nothing needs to be created: the object exists, or the database is stopped and
  /// a later run will check again.
  ///
  /// @param what `owner` or `database`
  public static boolean has(String what, ClusterSpec spec, CheckContext context) {
    String found = context.text(probe(spec));
    return found.contains(what)
        || found.equals("tried")
        || (!found.startsWith("running") && context.managed());
  }

  /// Returns the `pg_hba.conf` rules, of which the first match wins. Client networks need a
  /// password, and the local OS user postgres does not. Pacemaker's monitor uses the local rule, so
  /// the CIB needs no password, unlike the slides' `monitor_password`.
  String clientLines() {
    String method = input.platform().postgresql().passwordMethod();
    String type = access.requiresTls() ? "hostssl" : "host   ";
    var lines = new ArrayList<String>();
    lines.add("# TYPE  DATABASE  USER      ADDRESS             METHOD");
    lines.add("local   all       postgres                      peer");
    if (!input.spec().alerts().prometheus().isEmpty()) {
      lines.add("local   postgres  prometheus                    peer");
    }
    if (access.superuserIsLocal()) {
      lines.add("host    all       postgres  samehost            " + method);
      lines.add("host    all       postgres  all                 reject");
    }
    if (access.allSuperusersAreLocal()) {
      // The database "all" does not match physical replication.
      String group = "host    all,replication  +" + SuperuserGroup.ROLE;
      lines.add(group + "  samehost  " + method);
      lines.add(group + "  all       reject");
    }
    // The method md5 uses SCRAM for the roles that have a SCRAM password.
    String clientMethod = input.hosts().acceptsMd5() ? "md5" : method;
    for (String network : input.spec().postgresql().clients()) {
      lines.add("%s all       all       %s    %s".formatted(type, network, clientMethod));
    }
    if (input.platform().name().hasCorosync()) {
      lines.add("# futago-health, from both nodes:");
      lines.add("%s postgres  %s samenet  %s".formatted(type, HealthProgram.ROLE, method));
    }
    if (!input.spec().nodesAreClients()) {
      lines.add("# Futago's test, from the other node:");
      lines.add(type + " postgres  futago_verify  samenet  " + method);
    }
    return String.join("\n", lines);
  }

  /// Creates the application role. With `\password`, psql computes the hash, so the password never
  /// appears in the server log. The transaction ensures that truncated input leaves no role behind.
  StepBuilder owner() {
    return creationStep("postgresql.owner", "owner", access.role())
        .runs(
            Run.as(
                    "postgres",
                    "sh",
                    "-c",
                    Superuser.functions()
                        + """
                        superuser_environment %5$s
                        %1$s
                        printf '%%s\\n' 'BEGIN;' 'CREATE ROLE %2$s LOGIN;' '\\password %2$s' "$password" "$password" 'COMMIT;' |
                          %3$s -X -q -v ON_ERROR_STOP=1 -p %4$s\
                        """
                            .formatted(
                                READ_PASSWORD,
                                access.role(),
                                input.postgresql("psql"),
                                port,
                                input.spec().postgresql().version()))
                .withInput(new Content.Confidential(input.secrets().postgres().line())));
  }

  /// Creates the application database. Since PostgreSQL 15, only its owner and the superuser can
  /// create tables in it.
  StepBuilder database() {
    String name = access.database().orElse("");
    return creationStep("postgresql.database", "database", name)
        .runs(
            Superuser.psql(
                input.spec(),
                input.postgresql("psql"),
                "-p",
                port,
                "-c",
                "CREATE DATABASE %s OWNER %s%s"
                    .formatted(
                        name,
                        access.role(),
                        input
                            .spec()
                            .postgresql()
                            .content()
                            .createDatabaseOptions(input.spec().postgresql().version()))));
  }

  /// Transfers ownership of an existing database when `postgresql.owner` has changed.
  StepBuilder newOwner() {
    String name = access.database().orElse("");
    return StepBuilder.of("postgresql.new-owner")
        .plannedIf(
            access.owner().isPresent()
                && input.changes().formerValue("postgresql.owner").isPresent()
                && input.changes().formerValue("postgresql.database").isEmpty())
        .on(Target.ACT)
        .orMissing("stage.missing.new-owner", name, access.role())
        .runs(
            Superuser.psql(
                input.spec(),
                input.postgresql("psql"),
                "-p",
                port,
                "-c",
                "ALTER DATABASE %s OWNER TO %s".formatted(name, access.role())));
  }

  private StepBuilder creationStep(String id, String what, String name) {
    return StepBuilder.of(id)
        .plannedIf(access.owner().isPresent())
        .on(Target.ACT)
        .probing(probe(input.spec()), CommonProbes.resources())
        .doneWhen(context -> has(what, input.spec(), context))
        .orMissing("stage.missing.not-in-database", name);
  }
}
