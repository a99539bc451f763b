package futago.platform;

import futago.command.Template;
import java.util.Map;

/// The role whose members `pg_hba.conf` rejects from the network. That file can match a group, but
/// not the attribute `SUPERUSER`, so `futago-health` keeps the group equal to the superusers.
///
/// Membership is transitive. A role that is a member of a superuser, and so can become that
/// superuser with `SET ROLE`, is therefore rejected too.
public final class SuperuserGroup {
  public static final String ROLE = "futago_superusers";

  private SuperuserGroup() {}

  /// Returns the statement that creates the group, adds every superuser and removes all other
  /// roles. It can run inside a transaction.
  public static String synchronization() {
    return Template.render("postgresql/superuser-group.sql", Map.of("group", ROLE)).strip();
  }
}
