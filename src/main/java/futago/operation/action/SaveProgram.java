package futago.operation.action;

import futago.command.Run;
import futago.command.Shell;
import futago.command.Template;
import futago.platform.Superuser;
import futago.platform.program.NodeLibrary;
import futago.spec.ClusterSpec;
import futago.spec.IpFamily;
import futago.spec.NodeSpec;
import futago.text.Message;
import java.util.Map;

/// Calls `installer-resources/save`, which dumps the side of a split brain that will be discarded.
///
/// @param programs the directory of PostgreSQL's programs
record SaveProgram(ClusterSpec spec, String programs, NodeSpec discarded) {
  /// `remove` does not delete this directory.
  static final String DIRECTORY = "/var/lib/futago-split-brain";

  /// Runs on the discarded node.
  Run save() {
    return call("save")
        .withBrief(
            Message.of("cluster.brief.save"),
            "pg_dumpall | gzip >" + DIRECTORY + "/NODE-TIME.sql.gz");
  }

  /// Runs on its peer.
  Run receive() {
    return call("receive")
        .withBrief(
            Message.of("cluster.brief.receive"),
            "cat >" + spec.drbd().mount() + "/futago-split-brain/NODE-TIME.sql.gz");
  }

  /// Runs on the discarded node, and fails unless the dump has been stored.
  Run confirm() {
    return call("confirm")
        .withBrief(Message.of("cluster.brief.saved"), "cat /run/futago-save/saved");
  }

  private Run call(String verb) {
    String address = spec.drbdAddress(discarded);
    String parts =
        Superuser.functions()
            + NodeLibrary.text("drbd", "space", "job", "private-server")
            + Template.render("save/snapshot.sh", Map.of())
            + Template.render("save/store.sh", Map.of());
    String script =
        Template.render(
            "save/futago-save.sh",
            Map.of(
                "resource",
                Shell.quote(spec.drbd().resource()),
                "device",
                Shell.quote(spec.drbd().device()),
                "minor",
                spec.drbd().minor(),
                "mount",
                Shell.quote(spec.drbd().mount()),
                "programs",
                Shell.quote(programs),
                "directory",
                DIRECTORY,
                "node",
                Shell.quote(discarded.name()),
                "address",
                Shell.quote(address),
                "endpoint",
                Shell.quote(IpFamily.bracketIfIpv6(address) + ":" + spec.drbd().port()),
                "parts",
                parts));
    return Run.asRoot("bash", "-c", script, "futago", verb).within(Run.NO_DEADLINE);
  }
}
