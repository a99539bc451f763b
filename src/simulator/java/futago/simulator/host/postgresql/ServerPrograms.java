package futago.simulator.host.postgresql;

import futago.simulator.host.FilePack;
import futago.simulator.host.Request;
import futago.simulator.machine.FileEntry;
import futago.simulator.machine.FileTree;
import futago.simulator.machine.NotModelledException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// Simulates `initdb` on an existing directory, and `pg_ctl`, which always waits for completion.
final class ServerPrograms {
  private static final int NOT_RUNNING = 3;
  private static final int NO_DIRECTORY = 4;

  private ServerPrograms() {}

  /// Runs `initdb`. The superuser's password, if any, is read from standard input.
  static int initdb(Request request, PostgresVersion version)
      throws IOException, InterruptedException {
    FileTree files = request.files();
    String directory = request.value('D', "");
    FileEntry entry = files.find(directory).orElseThrow(NotModelledException::new);
    if (!request.value('P', "/dev/stdin").equals("/dev/stdin")) {
      return request.refuse();
    }
    if (!files.list(directory).isEmpty()) {
      // This includes a fresh ext4 file system, which contains lost+found.
      return request.fail(1, "error: directory \"%s\" exists but is not empty", directory);
    }
    if (!entry.owner().equals(request.call().user())) {
      return request.fail(
          1,
          "error: could not change permissions of directory \"%s\": Operation not permitted",
          directory);
    }
    String password =
        request.has('P')
            ? new String(request.call().in().readAllBytes(), StandardCharsets.UTF_8).strip()
            : "";
    files.set(directory, entry.withMode(0700));
    request.pause(1500);
    String method = request.value('A', "trust");
    new ClusterFiles(request.machine(), version, directory, directory)
        .make(request.value('L', method), method, password);
    return request.say(
        FilePack.read(version.files() + "/initdb.txt")
            .stripTrailing()
            .replace("{{checksums}}", request.has('k') ? "enabled" : "disabled")
            .replace("{{data}}", directory)
            .replace("{{programs}}", version.programs()));
  }

  /// Runs `pg_ctl`. No server log is written.
  static int control(Request request) throws InterruptedException {
    String directory = request.value('D', "");
    String operation = request.word();
    if (request.call().user().equals("root")) {
      return request.fail(1, "cannot be run as root");
    }
    if (!request.files().exists(directory + "/PG_VERSION")) {
      return request.fail(
          operation.equals("status") ? NO_DIRECTORY : 1,
          "directory \"%s\" is not a database cluster directory",
          directory);
    }
    Servers servers = request.part(Servers.class);
    if (operation.equals("start")) {
      request.call().out().print("waiting for server to start....");
      return servers.start(directory, directory, 0).isEmpty()
          ? request.say(" done\nserver started")
          : request.fail(1, "could not start server\nExamine the log output.");
    }
    Optional<Server> server = servers.at(directory);
    if (server.isEmpty()) {
      return request.fail(operation.equals("status") ? NOT_RUNNING : 1, "no server running");
    }
    return switch (operation) {
      case "status" -> request.say("pg_ctl: server is running (PID: %d)", server.get().pid());
      case "stop" -> {
        server.get().stop();
        yield request.say("waiting for server to shut down.... done\nserver stopped");
      }
      case "reload" -> {
        server.get().reload();
        yield request.say("server signaled");
      }
      default -> request.refuse();
    };
  }
}
