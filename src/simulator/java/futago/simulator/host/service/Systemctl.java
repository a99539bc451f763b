package futago.simulator.host.service;

import futago.simulator.host.Request;
import futago.simulator.machine.Descriptors;
import futago.simulator.machine.Machine;
import futago.simulator.machine.OpenFiles;
import java.util.List;

/// Simulates the service commands of `systemctl` in systemd 252.
record Systemctl(ServiceTable table, Request request) {
  private static final int NO_SUCH_UNIT = 4;
  private static final int NOT_INSTALLED = 5;

  static void install(Machine machine, ServiceTable table) {
    Request.install(
        machine,
        "systemctl",
        "qnbp: quiet=q now=n no-block=b",
        request -> new Systemctl(table, request).run());
  }

  private int run() throws InterruptedException {
    String verb = request.word(0);
    List<String> names =
        request.words().stream().skip(1).map(name -> name.replaceFirst("\\.service$", "")).toList();
    if (verb.equals("is-system-running")) {
      return request.say("running");
    }
    if (names.isEmpty()) {
      return verb.equals("daemon-reload") ? 0 : request.refuse();
    }
    for (String name : names) {
      if (table.find(name).isEmpty() && !verb.startsWith("is-")) {
        return request.complain(
            NOT_INSTALLED, "Failed to %s %s.service: Unit %2$s.service not found.", verb, name);
      }
    }
    return switch (verb) {
      // With --no-block, the job is only queued, and no caller depends on its result.
      case "start", "stop", "restart" -> request.has('b') ? 0 : each(verb, names);
      case "enable", "disable" -> install(verb, names);
      case "is-active" -> active(names);
      case "is-enabled" -> enabled(names);
      // Simulated units are always up to date.
      case "show" -> request.say("LoadState=loaded\nNeedDaemonReload=no");
      case "cat" -> cat(names);
      default -> request.refuse();
    };
  }

  private int each(String verb, List<String> names) throws InterruptedException {
    int status = 0;
    for (String name : names) {
      status = one(verb, name) ? status : 1;
    }
    return status;
  }

  private boolean one(String verb, String name) throws InterruptedException {
    boolean takesAlong = name.equals("corosync") && table.runs("pacemaker");
    return switch (verb) {
      case "start" -> start(name);
      case "stop" -> stop(name);
      default -> stop(name) && start(name) && (!takesAlong || start("pacemaker"));
    };
  }

  /// Starts a service. Pacemaker requires Corosync, which is started first.
  private boolean start(String name) throws InterruptedException {
    if (name.equals("pacemaker") && !table.runs("corosync") && !start("corosync")) {
      request.complain(1, "A dependency job for pacemaker.service failed.");
      return false;
    }
    return done("start", name);
  }

  private boolean stop(String name) throws InterruptedException {
    return (!name.equals("corosync") || stop("pacemaker"))
        && (!table.runs(name) || done("stop", name));
  }

  /// Starts or stops a service, discarding the output that would go to the journal.
  private boolean done(String verb, String name) throws InterruptedException {
    int status;
    try (var nowhere =
        Descriptors.of(OpenFiles.nothing(), OpenFiles.nothing(), OpenFiles.nothing())) {
      List<String> order = List.of(ServicePrograms.SYSTEMD, name, verb);
      status = request.call().exec(request.call().launch().calling(order).through(nowhere));
    }
    request.call().process().checkAlive();
    if (status != 0) {
      request.complain(
          1,
          """
          Job for %1$s.service failed because the control process exited with error code.
          See "systemctl status %1$s.service" and "journalctl -xeu %1$s.service" for details.\
          """,
          name);
    }
    return status == 0;
  }

  private int install(String verb, List<String> names) throws InterruptedException {
    boolean enable = verb.equals("enable");
    for (String name : names) {
      if (table.startsAtBoot(name) != enable) {
        request.complain(
            0,
            enable ? "Created symlink %s -> %s." : "Removed \"%s\".",
            ServiceTable.WANTED.formatted(name),
            table.unitFile(name));
        table.startAtBoot(name, enable);
      }
    }
    return request.has('n') ? each(enable ? "start" : "stop", names) : 0;
  }

  private int active(List<String> names) {
    names.forEach(name -> answer(table.runs(name) ? "active" : "inactive"));
    return names.stream().anyMatch(table::runs)
        ? 0
        : names.stream().allMatch(name -> table.find(name).isEmpty()) ? NO_SUCH_UNIT : 3;
  }

  private int enabled(List<String> names) {
    for (String name : names) {
      if (table.find(name).isPresent()) {
        answer(table.startsAtBoot(name) ? "enabled" : "disabled");
      } else {
        request.complain(
            1, "Failed to get unit file state for %s.service: No such file or directory", name);
      }
    }
    return names.stream().anyMatch(table::startsAtBoot) ? 0 : 1;
  }

  private void answer(String word) {
    if (!request.has('q')) {
      request.say(word);
    }
  }

  private int cat(List<String> names) {
    for (String name : names) {
      String path = table.unitFile(name);
      request.say("# %s\n%s", path, request.files().text(path).orElse("").stripTrailing());
    }
    return 0;
  }
}
