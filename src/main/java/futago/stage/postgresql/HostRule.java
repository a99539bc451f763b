package futago.stage.postgresql;

import futago.spec.Networks;
import java.util.List;

/// A rule of `pg_hba.conf` for TCP connections, as PostgreSQL has parsed it.
///
/// @param address a network in CIDR notation, a host name, or a keyword such as `all`
/// @param forEverybody whether it is for all databases and all users
/// @param superuser whether it applies to `postgres`
/// @param superuserOnly whether it applies to no other user
/// @param anySuperuser whether it applies to some superuser, or to a group or pattern that might
record HostRule(
    String file,
    int line,
    String type,
    String address,
    String method,
    boolean forEverybody,
    boolean superuser,
    boolean superuserOnly,
    boolean anySuperuser) {
  private static final int COLUMNS = 11;

  /// The rules in the order in which PostgreSQL tries them.
  ///
  /// @param mainFile for servers before version 16, which name no file
  static List<HostRule> of(ServerReport report, String mainFile) {
    return report.rows("rule", COLUMNS).stream().map(row -> of(row, mainFile)).toList();
  }

  private static HostRule of(List<String> row, String mainFile) {
    boolean allDatabases = row.get(5).equals("t");
    boolean allUsers = row.get(6).equals("t");
    return new HostRule(
        row.get(10).isEmpty() ? mainFile : row.get(10),
        Integer.parseInt(row.get(0)),
        row.get(1),
        Networks.ofMask(row.get(2), row.get(3)).orElse(row.get(2)),
        row.get(4),
        allDatabases && allUsers,
        allUsers || row.get(8).equals("t"),
        row.get(7).equals("t"),
        allUsers || row.get(9).equals("t"));
  }

  boolean admitsOtherHosts() {
    boolean local =
        address.equals("samehost")
            || address.equals("localhost")
            || Networks.covers("127.0.0.0/8", address)
            || Networks.covers("::1/128", address);
    return !rejects() && !local;
  }

  boolean rejects() {
    return method.equals("reject");
  }

  boolean matchesUnencrypted() {
    return !type.equals("hostssl") && !type.equals("hostgssenc");
  }

  /// Returns whether this rule matches every address of another rule.
  boolean coversAddressOf(HostRule other) {
    return address.equals("all")
        || address.equals(other.address)
        || Networks.covers(address, other.address);
  }

  /// Returns whether this rule matches any address of a network.
  boolean overlaps(String network) {
    return address.equals("all") || Networks.overlap(address, network);
  }
}
