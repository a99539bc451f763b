package futago.stage.messaging;

import futago.command.Action;
import futago.command.Content;
import futago.command.Probe;
import futago.command.Run;
import futago.command.Shell;
import futago.engine.StepState;
import futago.engine.Target;
import futago.spec.NodeSpec;
import futago.spec.WitnessSpec;
import futago.stage.CheckContext;
import futago.stage.CommonProbes;
import futago.stage.PlanInput;
import futago.stage.Replacement;
import futago.stage.SharedKey;
import futago.stage.StepBuilder;
import futago.stage.Witness;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The TLS certificates with which the nodes authenticate to the witness. Each node generates its
/// own key and the witness signs it, so no private key leaves its host. In the procedure of
/// corosync-qdevice(8), all nodes share one key.
final class Certificates {
  /// The NSS database of corosync-qdevice on a node.
  static final String OF_NODE = "/etc/corosync/qdevice/net/nssdb";

  private static final String REQUEST = OF_NODE + "/qdevice-net-node.crq";

  private static final Probe AUTHORITY_NOW =
      Probe.yesOrNo(
          "witness-authority",
          SharedKey.DIGEST,
          "",
          "[ -e %1$s ] || exit 1; sha256sum < %1$s || exit 2".formatted(Witness.AUTHORITY));

  private final PlanInput input;
  private final Optional<NodeSpec> onlyNode;
  private final String cluster;
  private final String accepted;
  private final String signed;
  private final Probe accepts;

  Certificates(PlanInput input) {
    this(input, Optional.empty());
  }

  /// @param onlyNode the node that gets its certificate ahead of its peer
  Certificates(PlanInput input, Optional<NodeSpec> onlyNode) {
    this.input = input;
    this.onlyNode = onlyNode;
    this.cluster = input.spec().name();
    this.accepted = acceptedAuthority(input);
    this.signed = Witness.CERTIFICATES + "/cluster-" + cluster + ".crt";
    this.accepts =
        Probe.yesOrNo(
            "witness-accepted",
            SharedKey.DIGEST,
            "",
            "[ -e %1$s/cert9.db ] && [ -e %2$s ] || exit 1; sha256sum < %2$s || exit 2"
                .formatted(OF_NODE, Shell.quote(accepted)));
  }

  /// Returns the path of a node's copy of the CA certificate, which exists only once the node's
  /// certificate is installed.
  static String acceptedAuthority(PlanInput input) {
    return Witness.stateDirectory(input.spec()) + "/authority.crt";
  }

  /// Returns the probe for a CA digest: the current CA on the witness, or the accepted CA on a
  /// node.
  private Probe authorityProbe(NodeSpec host) {
    return host.name().equals(WitnessSpec.NAME) ? AUTHORITY_NOW : accepts;
  }

  /// Returns the path of a node's signed certificate on the witness.
  private String signed(NodeSpec node) {
    return Witness.stateDirectory(input.spec()) + "/" + node.name() + ".crt";
  }

  /// Returns a missing state if the node has no certificate from this witness.
  private Optional<StepState> missing(NodeSpec node, CheckContext context) {
    var witness = context.all().get(WitnessSpec.NAME);
    var facts = context.all().get(node.name());
    return witness.yes(AUTHORITY_NOW)
            && facts.yes(accepts)
            && facts.text(accepts).equals(witness.text(AUTHORITY_NOW))
        ? Optional.empty()
        : Optional.of(StepState.missing("stage.missing.certificate", node.name()));
  }

  private StepBuilder step(String id) {
    return onlyNode
        .map(node -> StepBuilder.of(id, node))
        .orElseGet(() -> StepBuilder.of(id))
        .plannedIf(input.setsUpWitness());
  }

  private StepBuilder onNodes(String id) {
    return step(id)
        .probingWitness(true)
        .probing(host -> List.of(authorityProbe(host)))
        .rule(context -> missing(context.node(), context));
  }

  /// Imports the witness's CA on each node, and generates a key and a certificate signing request
  /// (corosync-qdevice-net-certutil(8)).
  StepBuilder request() {
    String script =
        """
        umask 077
        rm -rf "$1"
        mkdir -p "${2%/*}"
        rm -f "$2"
        cat > "$2.new"
        corosync-qdevice-net-certutil -i -c "$2.new" && corosync-qdevice-net-certutil -r -n "$3" && [ -s "$4" ]
        """;
    return onNodes("messaging.witness-request")
        .runs(
            Run.script(script, OF_NODE, accepted, cluster, REQUEST)
                .withInput(new Content.HostFile(WitnessSpec.NAME, Witness.AUTHORITY))
                .withBrief(
                    Message.of("stage.brief.request"),
                    "corosync-qdevice-net-certutil -i -c qnetd-cacert.crt",
                    "corosync-qdevice-net-certutil -r -n " + cluster));
  }

  /// Signs the nodes' requests on the witness (corosync-qnetd-certutil(8)). A witness can serve
  /// many clusters and identifies them by name, so two clusters with the same name would compete
  /// for its vote.
  StepBuilder sign() {
    String script =
        """
        umask 077
        cat > "$2.crq"
        rm -f "$3"
        corosync-qnetd-certutil -s -c "$2.crq" -n "$1" && [ -s "$3" ] && cp "$3" "$2"
        """;
    String note = Witness.stateDirectory(input.spec()) + "/nodes";
    // Records which nodes own the cluster name.
    String nodes =
        input.spec().nodes().stream()
            .map(node -> node.name() + " " + node.address() + "\n")
            .collect(Collectors.joining());
    var actions = new ArrayList<Action>();
    actions.add(
        Run.script("mkdir -p \"${1%/*}\" && cat > \"$1\"", note)
            .withInput(new Content.Text(nodes)));
    // The witness must keep the certificate that the other node really uses, to revoke it one day.
    List<NodeSpec> requesting =
        onlyNode
            .or(() -> input.hosts().replacement().map(Replacement::newcomer))
            .map(List::of)
            .orElse(input.spec().nodes());
    for (NodeSpec node : requesting) {
      actions.add(
          Run.script(script, cluster, signed(node), signed)
              .withInput(new Content.HostFile(node.name(), REQUEST))
              .withBrief(
                  Message.of("stage.brief.sign", node.name()),
                  "corosync-qnetd-certutil -s -c qdevice-net-node.crq -n " + cluster));
    }
    Probe owner = owner(note);
    return step("messaging.witness-sign")
        .on(Target.WITNESS)
        .probing(host ->
            input.spec().nodes().contains(host)
                ? List.of(authorityProbe(host))
                : List.of(authorityProbe(host), owner))
        .rule(context ->
            Optional.of(context.text(owner))
                .filter(name -> !name.isEmpty() && !name.equals(nodes.strip()))
                .filter(name -> !listsSurvivor(name))
                .flatMap(_ ->
                    context.refusedUnlessConfirmed(
                        cluster, "stage.conflict.witness-name", cluster, owner)))
        .rule(context ->
            requesting.stream().flatMap(node -> missing(node, context).stream()).findFirst())
        .runs(actions);
  }

  /// Whether the witness's record is this cluster's, from before a node was replaced.
  private boolean listsSurvivor(String record) {
    return input.hosts().replacement().stream()
        .map(Replacement::survivor)
        .anyMatch(node -> record.lines().anyMatch((node.name() + " " + node.address())::equals));
  }

  /// Queries who already uses the cluster name: from Futago's record, or else from what another
  /// tool has left.
  private Probe owner(String note) {
    return Probe.text(
        "witness-name",
        "(?s).*",
        CommonProbes.shell(
            "witness-name",
            Map.of(
                "note", Shell.quote(note),
                "certificate", Shell.quote(signed),
                "cluster", Shell.quote(cluster))));
  }

  /// Installs the signed certificate on each node. The tool also exports it with the private key
  /// for other nodes; that file is deleted, because each node has its own key.
  StepBuilder install() {
    String script =
        """
        umask 077
        cat > "$1/node.crt"
        corosync-qdevice-net-certutil -M -c "$1/node.crt"
        rm -f "$1/qdevice-net-node.p12"
        certutil -L -d "$1" -n 'Cluster Cert' >/dev/null && mv "$2.new" "$2"
        """;
    return onNodes("messaging.witness-certificate")
        .runs(node ->
            List.of(
                WitnessVote.requireRestart(input),
                Run.script(script, OF_NODE, accepted)
                    .withInput(new Content.HostFile(WitnessSpec.NAME, signed(node)))
                    .withBrief(
                        Message.of("stage.brief.certificate"),
                        "corosync-qdevice-net-certutil -M -c cluster-" + cluster + ".crt")));
  }
}
