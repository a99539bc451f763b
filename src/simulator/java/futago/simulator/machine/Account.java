package futago.simulator.machine;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A user account, read from the machine's `/etc/passwd` and `/etc/group`. Root exists even without
/// those files.
///
/// @param user the user name
/// @param uid the UID
/// @param gid the GID of the primary group
/// @param home the home directory
/// @param shell the login shell
public record Account(String user, int uid, int gid, String home, String shell) {
  private static final Account ROOT = new Account("root", 0, 0, "/root", "/bin/sh");

  /// Looks up a user by name. An unknown user gets the UID and GID of `nobody`.
  public static Account of(Machine machine, String user) {
    return find(machine, user).orElse(new Account(user, 65534, 65534, "/", "/bin/sh"));
  }

  /// Looks up a user by name.
  public static Optional<Account> find(Machine machine, String user) {
    return lines(machine, "/etc/passwd")
        .filter(fields -> fields.size() >= 7 && fields.getFirst().equals(user))
        .map(fields ->
            new Account(
                user,
                Integer.parseInt(fields.get(2)),
                Integer.parseInt(fields.get(3)),
                fields.get(5),
                fields.get(6)))
        .findFirst()
        .or(() -> user.equals("root") ? Optional.of(ROOT) : Optional.empty());
  }

  /// Looks up a group name by GID.
  public static Optional<String> groupOf(Machine machine, int gid) {
    return lines(machine, "/etc/group")
        .filter(fields -> fields.size() >= 3 && fields.get(2).equals(Integer.toString(gid)))
        .map(List::getFirst)
        .findFirst()
        .or(() -> gid == 0 ? Optional.of("root") : Optional.empty());
  }

  /// Looks up a GID by group name.
  public static Optional<Integer> gidOf(Machine machine, String group) {
    return lines(machine, "/etc/group")
        .filter(fields -> fields.size() >= 3 && fields.getFirst().equals(group))
        .map(fields -> Integer.valueOf(fields.get(2)))
        .findFirst()
        .or(() -> group.equals("root") ? Optional.of(0) : Optional.empty());
  }

  /// The name of the user's primary group.
  public String group(Machine machine) {
    return groupOf(machine, gid).orElse(Integer.toString(gid));
  }

  /// All groups of the user, the primary group first.
  public List<String> groups(Machine machine) {
    return Stream.concat(
            Stream.of(group(machine)),
            lines(machine, "/etc/group")
                .filter(fields -> fields.size() >= 4)
                .filter(fields -> Arrays.asList(fields.get(3).split(",")).contains(user))
                .map(List::getFirst))
        .distinct()
        .toList();
  }

  private static Stream<List<String>> lines(Machine machine, String file) {
    return machine.files().text(file).orElse("").lines().map(line -> List.of(line.split(":", -1)));
  }
}
