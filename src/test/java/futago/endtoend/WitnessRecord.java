package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;

/// The record of who has the current data, as root sees it on the lab's machines.
record WitnessRecord(LabMachines machines) {
  static final String WITNESS = "witness";
  static final String PROGRAM = "/usr/local/sbin/futago-record";
  static final String STATUS = "/run/futago-record/status";

  /// The record's file on the witness.
  static final String FILE = "/var/lib/futago-keeper/records/pgha";

  /// Returns a shell command in which `record_is_settled` is defined.
  static String withSettledCheck(String command) throws IOException {
    return Files.readString(LabMachines.RESOURCES.resolve("record-is-settled.sh")) + command;
  }

  /// Waits until the record names only this node.
  void awaitSoleHolder(String node) throws Exception {
    awaitStatus(node, "is the sole holder", "holder " + node + " ");
  }

  /// @param standing a regular expression for what the record says about the node's copy
  void awaitStanding(String node, String standing) throws Exception {
    awaitStatus(node, "has the standing " + standing, "(" + standing + ") ");
  }

  /// Waits until the peer's promise allows this node to continue without the witness.
  void awaitLeave(String node) throws Exception {
    awaitStatus(node, "has leave", "[a-z]+ [^ ]+ leave");
  }

  private void awaitStatus(String node, String what, String pattern) throws Exception {
    machines.awaitOn(node, what, "grep -qsE '^[0-9]+ %s' %s".formatted(pattern, STATUS));
  }

  /// See [ServiceExpectation.Copies]. A machine that does not answer is no excuse.
  boolean mayClaim(String node) throws Exception {
    String isUnfit =
        "[ -e /var/lib/futago-record/promise ] || grep -qE 'ds:(Inconsistent|Outdated)/'"
            + " /proc/drbd";
    String namesOnlyThePeer =
        "read -r _ _ holders _ <%s && [[ -n $holders && ,$holders, != *,%s,* && $holders != - ]]"
            .formatted(FILE, node);
    return machines.tryRun(node, isUnfit).isEmpty()
        && machines.tryRun(WITNESS, namesOnlyThePeer).isEmpty();
  }

  /// Returns the ID of the data that the record describes.
  String dataId(String node) throws Exception {
    String id = machines.run(node, PROGRAM + " show | sed -n 's/^data //p'");
    assertThat(id).matches("[0-9a-f]{16}");
    return id;
  }
}
