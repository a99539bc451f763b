package futago.simulator.drbd;

import futago.simulator.machine.Account;
import futago.simulator.machine.Machine;
import futago.simulator.machine.Network;
import futago.simulator.machine.PacketFilter;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A cluster's record on the witness, as a node finds it after logging in with its key. It has only
/// the holders, because simulated disks never go back in time.
record WitnessRecord(Machine witness, String file) {
  private static final String USER = "futago-record";
  private static final String KEYS = "/etc/futago-record/";
  private static final Pattern AUTHORIZED =
      Pattern.compile("restrict,command=\"(\\S+) (\\S+)\" (.+)");

  /// Returns the record, unless the network, the host key or `authorized_keys` prevents the login.
  static Optional<WitnessRecord> reachedFrom(Machine node) {
    String address = FutagoRecord.setting(node, "WITNESS");
    String key = publicKey(node, KEYS + "identity");
    return node.part(Network.class)
        .whoHas(address, node)
        .filter(witness -> PacketFilter.lets(witness, "tcp", port(node), node, address))
        .filter(witness -> isTrusted(node, witness))
        .flatMap(witness -> authorized(witness, key));
  }

  private static int port(Machine node) {
    return Integer.parseInt(FutagoRecord.setting(node, "WITNESS_PORT"));
  }

  private static boolean isTrusted(Machine node, Machine witness) {
    String line = "witness " + publicKey(witness, "/etc/ssh/ssh_host_ed25519_key");
    List<String> known = lines(node, KEYS + "known_hosts");
    return known.contains(line)
        || (known.isEmpty()
            && FutagoRecord.setting(node, "HOST_KEY_CHECKING").equals("accept-new"));
  }

  private static Optional<WitnessRecord> authorized(Machine witness, String key) {
    return Account.find(witness, USER).stream()
        .flatMap(account -> lines(witness, account.home() + "/.ssh/authorized_keys").stream())
        .map(AUTHORIZED::matcher)
        .filter(Matcher::matches)
        .filter(line -> line.group(3).equals(key) && witness.files().exists(line.group(1)))
        .map(line -> new WitnessRecord(witness, line.group(2)))
        .findFirst();
  }

  private static String publicKey(Machine machine, String file) {
    return lines(machine, file).stream().reduce("", (_, last) -> last);
  }

  private static List<String> lines(Machine machine, String file) {
    return machine.files().text(file).orElse("").lines().toList();
  }

  /// The holders' names, separated by a comma, or `-` if the record is blank.
  String holders() {
    return lines(witness, file).stream().findFirst().orElse("-");
  }

  void change(String holders) {
    if (!holders.equals(holders())) {
      witness.files().install(file, holders + "\n");
    }
  }

  /// What the record means for a node's copy: `blank`, `holder` or `behind`.
  String standingOf(String node) {
    if (holders().equals("-")) {
      return "blank";
    }
    return List.of(holders().split(",", -1)).contains(node) ? "holder" : "behind";
  }
}
