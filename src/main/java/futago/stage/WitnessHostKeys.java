package futago.stage;

import futago.command.Content;
import futago.command.Facts;
import futago.command.Probe;
import futago.command.Run;
import futago.command.Shell;
import futago.command.Template;
import futago.engine.Target;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.spec.WitnessSpec;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Gives the nodes the witness's SSH host keys. The keys come through Futago's own login, whose
/// host key the user has verified.
///
/// @param knownHosts the file on the nodes
/// @param name the witness's name in that file
public record WitnessHostKeys(ClusterSpec spec, String knownHosts, String name) {
  /// A key's type and its Base64 form.
  private static final String KEY = "\\S+ [A-Za-z0-9+/=]+";

  private static final Probe OFFERED =
      Probe.text(
          "witness-host-keys",
          "%1$s(\\n%1$s)*".formatted(KEY),
          Template.render("backup/witness-host-keys.sh", Map.of()));

  private String exported() {
    return Witness.stateDirectory(spec) + "/host-keys";
  }

  /// Returns the probe for the keys that the witness has, or that a node has recorded for it.
  public Probe keysOn(NodeSpec host) {
    return host.name().equals(WitnessSpec.NAME)
        ? OFFERED
        : Probe.text(
            "recorded-host-keys:" + knownHosts,
            "(?s).*",
            "[ ! -e %1$s ] || awk -v name=%2$s '$1 == name { print $2, $3 }' %1$s"
                .formatted(knownHosts, Shell.quote(name)));
  }

  /// Whether both nodes have exactly the witness's keys.
  ///
  /// @param all the answers to [#keysOn], by host
  public boolean areRecorded(Map<String, Facts> all) {
    Set<String> offered = lines(all.get(WitnessSpec.NAME).text(OFFERED));
    return spec.nodes().stream()
        .allMatch(node -> lines(all.get(node.name()).text(keysOn(node))).equals(offered));
  }

  private static Set<String> lines(String text) {
    return Set.copyOf(text.lines().toList());
  }

  private StepBuilder step(String id) {
    return StepBuilder.of(id)
        .probingWitness(true)
        .probing(host -> List.of(keysOn(host)))
        .doneWhen(context -> areRecorded(context.all()))
        .orMissing("backups.missing.host-key");
  }

  /// Writes the keys to a file on the witness, from which [#record] fetches them.
  public StepBuilder export(String id) {
    return step(id)
        .on(Target.WITNESS)
        .runs(
            Run.script(
                "mkdir -p \"${1%/*}\" && exec >\"$1\" || exit\n" + OFFERED.script(), exported()));
  }

  public StepBuilder record(String id) {
    return step(id)
        .runs(
            Run.script(Template.render("backup/known-hosts.sh", Map.of()), knownHosts, name)
                .withInput(new Content.HostFile(WitnessSpec.NAME, exported())));
  }
}
