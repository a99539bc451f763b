package futago.practice.lab;

import futago.command.Shell;
import futago.practice.lab.LocalCommand.Result;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Logs in to the nodes as root.
///
/// @param namespace the lab's network
/// @param files the lab's keys
record SshAccess(LabNamespace namespace, LabFiles files) {
  /// Returns the command line that logs in to a node as root from the host.
  ///
  /// @param command the command to run on the node; empty for a shell
  List<String> command(LabNode node, List<String> command) {
    var argv = new ArrayList<>(options());
    // Keepalives begin only after the handshake, during which a node can reboot too.
    argv.addAll(List.of("-o", "ConnectTimeout=60", "root@" + node.address()));
    argv.addAll(command);
    return namespace.inside(argv);
  }

  /// Runs a command on a node non-interactively.
  ///
  /// @param timeout the overall timeout; connecting to an unreachable node times out after 10 s
  Result run(LabNode node, Duration timeout, String command)
      throws LabException, InterruptedException {
    var argv = new ArrayList<>(options());
    argv.addAll(
        List.of(
            "-o", "BatchMode=yes", "-o", "ConnectTimeout=10", "root@" + node.address(), command));
    return LocalCommand.run(timeout, namespace.inside(argv));
  }

  /// Writes an SSH client configuration for a program that runs outside the lab. A rootless lab
  /// forwards its SSH ports, but the nodes of root's lab exist only in its network namespace.
  Path writeConfig() throws IOException {
    String relay = "exec 3<>/dev/tcp/%h/%p || exit; cat <&0 >&3 2>/dev/null & exec cat <&3";
    Path config = files.directory().resolve("ssh_config");
    Resources.write(
        config,
        RootlessLab.isNeeded()
            ? ""
            : "ProxyCommand " + Shell.quote(namespace.inside(List.of("bash", "-c", relay))) + "\n",
        "rw-------");
    return config;
  }

  private List<String> options() {
    return List.of(
        "ssh",
        "-F",
        "none",
        "-i",
        files.identity().toString(),
        "-o",
        "IdentitiesOnly=yes",
        // The default, post-quantum key exchange makes each login several times as expensive.
        "-o",
        "KexAlgorithms=curve25519-sha256",
        // A node that loses power does not close its connections.
        "-o",
        "ServerAliveInterval=15",
        "-o",
        "StrictHostKeyChecking=yes",
        "-o",
        "GlobalKnownHostsFile=none",
        "-o",
        "UserKnownHostsFile=" + files.knownHosts());
  }
}
