package futago.endtoend;

import futago.command.Shell;
import futago.platform.program.BackupProgram;
import futago.spec.WitnessRepository;
import java.util.List;

/// The backups and the WAL archive of a cluster that keeps them on the witness.
record WitnessBackups(LabMachines machines) {
  static final String STATE = BackupProgram.PATH + " state";

  private static final String LABELS = STATE + " | awk '$1 == \"backup\" { print $2 }'";

  /// Returns the labels of the backups, oldest first.
  List<String> knownTo(String node) throws Exception {
    return machines.run(node, LABELS).lines().toList();
  }

  /// Waits until the node lists a backup that is none of these.
  void awaitAnother(String node, List<String> labels) throws Exception {
    machines.awaitOn(
        node,
        "has made a backup",
        "%s | grep -vxF %s".formatted(LABELS, Shell.quote(String.join("\n", labels))));
  }

  String files(String directory) throws Exception {
    return machines.run(WitnessRecord.WITNESS, listing(directory));
  }

  /// Completes a WAL segment, and returns its name.
  String switchWal(String node) throws Exception {
    return machines.run(
        node,
        "cd /; runuser -u postgres -- psql -XAt -c 'SELECT txid_current()'"
            + " -c 'SELECT pg_walfile_name(pg_switch_wal())' | tail -n 1");
  }

  /// Completes a WAL segment, waits until the witness has it, and returns its name.
  String archiveWal(String node) throws Exception {
    String segment = switchWal(node);
    machines.awaitOn(
        WitnessRecord.WITNESS,
        "has archived " + segment,
        "%s | grep '^%s-' | grep -v 'tmp$'".formatted(listing("archive"), segment));
    return segment;
  }

  private static String listing(String directory) {
    return "ls -R " + WitnessRepository.DIRECTORY + "/" + directory;
  }
}
