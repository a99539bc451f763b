package futago.platform.program;

import futago.command.Template;
import futago.platform.DiskProgram;
import futago.spec.BackupRepository;
import futago.spec.BackupSpec;
import futago.spec.ClusterSpec;
import futago.spec.SshSpec;
import futago.spec.WitnessSpec;
import java.util.List;
import java.util.Map;

/// Files of `futago-record`, the node program that decides by the witness's record who may write
/// alone (`installer-resources/record`).
public record RecordProgram(ClusterSpec spec) {
  public static final String SERVICE = "futago-record";
  public static final String PARTS_DIRECTORY = "/usr/local/lib/" + SERVICE;
  public static final String RUN_DIRECTORY = "/run/" + SERVICE;
  public static final String STATE_DIRECTORY = "/var/lib/" + SERVICE;
  public static final String KEY_DIRECTORY = "/etc/" + SERVICE;
  public static final String SETTINGS = "settings.sh";
  public static final String MAIN = SERVICE + ".sh";

  /// The home of the keeper's account on the witness.
  public static final String KEEPER_HOME = "/var/lib/futago-keeper";

  public static final String RECORDS = KEEPER_HOME + "/records";

  /// The main script comes last, so that it never starts without the files that it loads.
  public static final List<String> PARTS =
      List.of(
          SETTINGS,
          "node.sh",
          "clock.sh",
          "drbd.sh",
          "data-file.sh",
          "forced.sh",
          "witness.sh",
          "stamp.sh",
          "rule.sh",
          "promise.sh",
          "gates.sh",
          "report.sh",
          "watch.sh",
          MAIN);

  private static final int DEFAULT_PORT = 22;

  public String fileOnWitness() {
    return RECORDS + "/" + spec.name();
  }

  /// The text of one of the program's files.
  public String text(String file) {
    return Template.render(
        NodeLibrary.resource("record", file),
        Map.of(
            "diskProgram", DiskProgram.PATH,
            "firstNode", spec.firstNode().name(),
            "secondNode", spec.secondNode().name(),
            "resource", spec.drbd().resource(),
            "device", spec.drbd().device(),
            "minor", spec.drbd().minor(),
            "mount", spec.drbd().mount(),
            "witness", witnessAddress(),
            "witnessPort", witnessPort(),
            "hostKeyChecking",
                spec.witness().flatMap(WitnessSpec::ssh).isPresent() ? "yes" : "accept-new"));
  }

  /// Returns the witness's address, or an empty string if there is no witness.
  public String witnessAddress() {
    return spec.witness().map(WitnessSpec::address).orElse("");
  }

  /// Returns the SSH port at the witness's address. If Futago logs in at another address, that
  /// login's port might be a forwarded one, which means nothing to the nodes.
  public int witnessPort() {
    return spec.backup()
        .map(BackupSpec::repository)
        .filter(repository -> repository.kind().usesSsh() && isWitness(repository.host()))
        .map(BackupRepository::port)
        .or(() ->
            spec.witness()
                .flatMap(WitnessSpec::ssh)
                .filter(login -> isWitness(login.host()))
                .flatMap(SshSpec::port))
        .orElse(DEFAULT_PORT);
  }

  private boolean isWitness(String host) {
    return spec.witness().filter(witness -> witness.isAt(host)).isPresent();
  }
}
