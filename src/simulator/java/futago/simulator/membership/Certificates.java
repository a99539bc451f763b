package futago.simulator.membership;

import futago.simulator.machine.Call;
import futago.simulator.machine.Machine;
import futago.simulator.machine.Options;
import futago.simulator.machine.Tool;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;

/// Simulates corosync-qnetd-certutil(8), corosync-qdevice-net-certutil(8) and the certificate
/// listing of certutil(1). A certificate is a line of text that names the issuer and the subject.
final class Certificates {
  private static final String OF_WITNESS = "/etc/corosync/qnetd/nssdb";
  private static final String AUTHORITY = OF_WITNESS + "/qnetd-cacert.crt";
  private static final String OF_NODE = "/etc/corosync/qdevice/net/nssdb";
  private static final String DATABASE = "/cert9.db";
  private static final String REQUEST = OF_NODE + "/qdevice-net-node.crq";
  private static final String KNOWN = OF_NODE + "/authority";
  private static final String OWN = OF_NODE + "/own";

  private Certificates() {}

  /// Creates the witness's NSS database and CA. Debian's package does this on installation; on
  /// Enterprise Linux it is a manual step.
  static void found(Machine machine) {
    if (!machine.files().exists(OF_WITNESS + DATABASE)) {
      machine.files().install(OF_WITNESS + DATABASE, "");
      machine.files().install(AUTHORITY, "QNet CA " + UUID.randomUUID() + "\n");
    }
  }

  static void installOnWitness(Machine machine) {
    machine.install("corosync-qnetd-certutil", tool(Certificates::sign));
  }

  static void installOnNode(Machine machine) {
    machine.install("corosync-qdevice-net-certutil", tool(Certificates::ofNode));
    machine.install("certutil", tool(Certificates::list));
  }

  private static futago.simulator.machine.Program tool(Tool tool) {
    return tool.program();
  }

  /// The CA that a node trusts, and its own certificate.
  record Loaded(String authority, String own) {
    /// Whether the CA is the witness's, and has signed the certificate for this cluster name.
    boolean fit(Machine witness, String cluster) {
      return witness.files().text(AUTHORITY).equals(Optional.of(authority))
          && own.equals(certificate(authority, request(cluster)));
    }
  }

  static Loaded load(Machine node) {
    return new Loaded(node.files().text(KNOWN).orElse(""), node.files().text(OWN).orElse(""));
  }

  private static String request(String cluster) {
    return "CN=" + cluster + "\n";
  }

  private static String certificate(String authority, String request) {
    return authority.strip() + " signed " + request;
  }

  static boolean areThere(Machine machine) {
    return machine.files().exists(OF_WITNESS + DATABASE);
  }

  private static int sign(Call call) throws IOException {
    Options options = Options.of(call, "iGsc:n:");
    if (options.has('i')) {
      found(call.machine());
      return 0;
    }
    if (!options.has('s')) {
      return Machine.notModelled(call);
    }
    String signed =
        certificate(text(call, AUTHORITY), text(call, options.value('c').orElseThrow()));
    String file = OF_WITNESS + "/cluster-" + options.value('n').orElseThrow() + ".crt";
    write(call, file, signed);
    call.out().println("Signing cluster certificate\nCertificate stored in " + file);
    return 0;
  }

  private static int ofNode(Call call) throws IOException {
    Options options = Options.of(call, "irMc:n:");
    if (options.has('i')) {
      if (call.machine().files().exists(OF_NODE + DATABASE)) {
        call.err().println("Certificate database already exists. Delete it to continue");
        return 1;
      }
      call.machine().files().makeDirectories(OF_NODE);
      write(call, OF_NODE + DATABASE, "");
      write(call, KNOWN, text(call, options.value('c').orElseThrow()));
    } else if (options.has('r')) {
      write(call, REQUEST, request(options.value('n').orElseThrow()));
    } else if (options.has('M')) {
      write(call, OWN, text(call, options.value('c').orElseThrow()));
      write(call, OF_NODE + "/qdevice-net-node.p12", "key");
    } else {
      return Machine.notModelled(call);
    }
    return 0;
  }

  private static int list(Call call) {
    Options options = Options.of(call, "Ld:n:");
    boolean there =
        options.value('n').equals(Optional.of("Cluster Cert"))
            && call.machine().files().exists(OWN);
    if (!there) {
      call.err().println("certutil: Could not find cert: Cluster Cert");
    }
    return there ? 0 : 255;
  }

  private static String text(Call call, String path) throws IOException {
    return call.machine()
        .files()
        .text(path)
        .orElseThrow(() -> new java.nio.file.NoSuchFileException(path));
  }

  private static void write(Call call, String path, String text) throws IOException {
    call.machine().files().write(path, text.getBytes(StandardCharsets.UTF_8), "root");
  }
}
