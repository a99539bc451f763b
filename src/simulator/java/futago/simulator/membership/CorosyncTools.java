package futago.simulator.membership;

import futago.simulator.machine.Call;
import futago.simulator.machine.NotModelledException;
import futago.simulator.machine.Program;
import futago.simulator.machine.Tool;
import java.util.Map;

/// The parts of corosync-cfgtool(8), corosync-quorumtool(8) and corosync-cmapctl(8) that Futago
/// uses.
record CorosyncTools(Corosync corosync) {
  /// `CS_ERR_INVALID_PARAM`.
  private static final int INVALID = 7;

  /// Wraps a tool that requires a running Corosync.
  ///
  /// @param otherwise the error to print if Corosync is not running
  Program program(Tool tool, String otherwise) {
    Tool connected =
        call -> {
          synchronized (corosync.lock()) {
            if (corosync.isRunning()) {
              return tool.run(call);
            }
            call.err().println(otherwise);
            return 1;
          }
        };
    return connected.program();
  }

  /// `corosync-cfgtool -s` and `-R`.
  int links(Call call) {
    return switch (String.join(" ", call.arguments())) {
      case "-s" -> show(call);
      case "-R" -> reload(call);
      default -> throw new NotModelledException();
    };
  }

  private int reload(Call call) {
    call.out().println("Reloading corosync.conf...");
    try {
      corosync.reload();
    } catch (ConfigurationError e) {
      call.err().println("Could not reload configuration. Error " + e.getMessage());
      return INVALID;
    }
    call.out().println("Done");
    return 0;
  }

  private int show(Call call) {
    CorosyncConf.Node self = corosync.self();
    call.out().printf("Local node ID %s, transport knet\n", self.id());
    for (int link = 0; link < corosync.configuration().links(); link++) {
      String address = self.addresses().get(link);
      call.out().printf("LINK ID %d udp\n\taddr\t= %s\n\tstatus:\n", link, address);
      for (CorosyncConf.Node node : corosync.configuration().nodes()) {
        String state =
            node.is(self) ? "localhost" : corosync.hears(node, link) ? "connected" : "disconnected";
        call.out().printf("\t\tnodeid: %10s:\t%s\n", node.id(), state);
      }
    }
    return 0;
  }

  /// `corosync-quorumtool`, with or without `-s`.
  int quorum(Call call) {
    boolean quorate = corosync.quorate();
    boolean witness = corosync.configuration().witness().isPresent();
    call.out()
        .printf(
            """
            Quorum information
            ------------------
            Nodes:            %1$d
            Node ID:          %2$s
            Quorate:          %3$s

            Votequorum information
            ----------------------
            Expected votes:   %4$d
            Highest expected: %4$d
            Total votes:      %8$d
            Quorum:           %9$d %5$s
            Flags:            %7$s%6$sWaitForAll

            Membership information
            ----------------------
                Nodeid      Votes Name
            """,
            corosync.members().size(),
            corosync.self().id(),
            quorate ? "Yes" : "No",
            corosync.expectedVotes(),
            quorate ? " " : "Activity blocked",
            quorate ? "Quorate " : "",
            witness ? "" : "2Node ",
            corosync.votes(),
            witness ? 2 : 1);
    for (String member : corosync.members()) {
      String local = member.equals(corosync.localName()) ? " (local)" : "";
      call.out().printf("%10s %10d %s%s\n", corosync.idOf(member), 1, member, local);
    }
    if (witness) {
      boolean votes = corosync.votes() > corosync.members().size();
      call.out()
          .println(
              "         0          "
                  + (votes ? "1            Qdevice" : "0            Qdevice (votes 1)"));
    }
    return quorate ? 0 : 2;
  }

  /// `corosync-cmapctl PREFIX`, and the settings that give a single node quorum.
  int settings(Call call) {
    String asked = String.join(" ", call.arguments());
    switch (asked) {
      case "-D quorum.device." -> corosync.forgetWitness(false);
      case "-s quorum.two_node u8 1" -> corosync.forgetWitness(true);
      case "-s quorum.cancel_wait_for_all u8 1" -> corosync.waitForNobody();
      case "nodelist.node.", "quorum.device.net." -> {
        Map<String, String> found =
            corosync.configuration().values().subMap(asked, asked + Character.MAX_VALUE);
        found.forEach((key, value) ->
            call.out().printf("%s (%s) = %s\n", key, key.endsWith("id") ? "u32" : "str", value));
        return found.isEmpty() ? 1 : 0;
      }
      default -> throw new NotModelledException();
    }
    return 0;
  }
}
