package futago.simulator.host.system;

import futago.simulator.host.Request;
import futago.simulator.machine.Account;
import futago.simulator.machine.Machine;
import java.util.List;
import java.util.stream.Collectors;

/// Simulates useradd(8) and userdel(8) for a system account that has its own group.
final class SystemAccounts {
  private static final String USERS = "/etc/passwd";
  private static final String GROUPS = "/etc/group";
  private static final int FIRST_ID = 900;

  private SystemAccounts() {}

  static void install(Machine machine) {
    Request.install(
        machine,
        "useradd",
        "rUd:s:p: system=r user-group=U home-dir=d shell=s password=p",
        SystemAccounts::add);
    Request.install(machine, "userdel", "f force=f", SystemAccounts::delete);
  }

  private static int add(Request request) {
    String name = request.word();
    if (Account.find(request.machine(), name).isPresent()) {
      return request.fail(9, "user '%s' already exists", name);
    }
    long id = FIRST_ID + text(request, USERS).lines().count();
    String user =
        "%s:x:%d:%2$d::%s:%s\n"
            .formatted(name, id, request.value('d', "/"), request.value('s', "/bin/sh"));
    request.files().install(USERS, text(request, USERS) + user);
    request.files().install(GROUPS, text(request, GROUPS) + "%s:x:%d:\n".formatted(name, id));
    return 0;
  }

  private static int delete(Request request) {
    String name = request.word();
    if (Account.find(request.machine(), name).isEmpty()) {
      return request.fail(6, "user '%s' does not exist", name);
    }
    for (String file : List.of(USERS, GROUPS)) {
      String others =
          text(request, file)
              .lines()
              .filter(line -> !line.startsWith(name + ":"))
              .collect(Collectors.joining("\n", "", "\n"));
      request.files().install(file, others);
    }
    return 0;
  }

  private static String text(Request request, String file) {
    return request.files().text(file).orElse("");
  }
}
