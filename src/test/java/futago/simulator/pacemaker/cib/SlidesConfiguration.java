package futago.simulator.pacemaker.cib;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The Pacemaker configuration of the talk, and its Debian equivalent.
public final class SlidesConfiguration {
  private SlidesConfiguration() {}

  /// Returns the configuration that was loaded into a real Pacemaker 1.0.13.
  public static String talk() {
    return read("src/test/resources/cluster/pacemaker-1.0.13/slides.crm");
  }

  /// Returns Futago's Debian template, filled in with the values of the talk's cluster.
  public static String debian() {
    return read("installer-resources/debian-corosync/pgsql.crm")
        .replaceAll("(?s)\\{\\{#(switches|fenced)}}.*?\\{\\{/\\1}}\n?", "")
        // The captured screens that the simulator is compared with show this agent.
        .replace("ocf:futago:pgsql", "ocf:heartbeat:pgsql")
        .replace("bindir=\"{{programs}}\"", "pgctl=\"{{programs}}/pg_ctl\"")
        .replace("{{fenced}}", "false")
        .replace("{{file}}", "/etc/futago/pgsql.crm")
        .replace("{{resource}}", "pgsql")
        .replace("{{device}}", "/dev/drbd0")
        .replace("{{mount}}", "/mnt/pgsql-data")
        .replace("{{virtualIp}}", "192.168.137.201")
        .replace("{{#nic}} nic=\"{{.}}\"{{/nic}}", " nic=\"eth0\"")
        .replace("{{prefix}}", "24")
        .replace("{{#six}} preferred_lft=\"0\"{{/six}}", "")
        .replace("{{programs}}", "/usr/lib/postgresql/15/bin")
        .replace("{{data}}", "/mnt/pgsql-data/data")
        .replace("{{port}}", "5432");
  }

  private static String read(String path) {
    try {
      return Files.readString(Path.of(path));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
