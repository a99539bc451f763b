package futago.stage;

import futago.command.Inspection;
import futago.command.Run;
import futago.platform.Superuser;

/// The commands with which the slides show a step's result, and their counterparts today.
public final class Inspections {
  public static final Inspection CRM_MON = Inspection.of("crm_mon", "-1", "-r");

  private Inspections() {}

  /// Whether DRBD starts at boot.
  public static Inspection drbdAtBoot(PlanInput input) {
    return input.platform().name().hasCorosync()
        ? Inspection.of("systemctl", "is-enabled", "drbd.service")
        : Inspection.of("chkconfig", "--list", "drbd");
  }

  /// DRBD's roles, disk states and progress.
  public static Inspection replication(PlanInput input) {
    return Inspection.of(input.platform().drbd().status().split(" ", -1));
  }

  /// Without operands, `df` would wait for any network share that hangs.
  public static Inspection fileSystems(PlanInput input) {
    return Inspection.of("df", "/", input.spec().drbd().mount());
  }

  public static Inspection dataDirectory(PlanInput input) {
    return Inspection.of("ls", "-C", input.dataDirectory());
  }

  /// The server's answer to a query.
  public static Inspection query(PlanInput input) {
    String port = Integer.toString(input.spec().postgresql().port());
    Run psql =
        Superuser.psql(
            input.spec(), input.postgresql("psql"), "-At", "-p", port, "-c", "SELECT version()");
    return new Inspection("psql -At -p %s -c 'SELECT version()'".formatted(port), psql);
  }
}
