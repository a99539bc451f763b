package futago.stage.backup;

import futago.command.Action;
import futago.command.Facts;
import futago.command.Probe;
import futago.command.Run;
import futago.command.Template;
import futago.command.UnansweredProbeException;
import futago.engine.StepState;
import futago.engine.Target;
import futago.platform.PackageManager;
import futago.platform.Platform;
import futago.platform.program.BackupProgram;
import futago.remote.CommandResult;
import futago.remote.ProbeRunner;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.remote.ssh.SshKeys;
import futago.spec.BackupRepository;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.spec.WitnessRepository;
import futago.spec.WitnessSpec;
import futago.stage.CheckContext;
import futago.stage.StepBuilder;
import futago.stage.Witness;
import futago.stage.WitnessHostKeys;
import futago.text.Message;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// The nodes' account on the witness, for the [WitnessRepository].
public record WitnessAccount(ClusterSpec spec, BackupSecrets secrets) {
  private static final Pattern VERSION = Pattern.compile("\\d+\\.\\d+");

  private boolean needsPgBackRest() {
    return spec.backup().orElseThrow().repository().kind() == BackupRepository.Kind.HOST;
  }

  /// Returns the name of an SSH repository in `known_hosts`.
  static String knownAs(BackupRepository place) {
    return place.port() == 22 ? place.host() : "[" + place.host() + "]:" + place.port();
  }

  WitnessHostKeys hostKeys() {
    return new WitnessHostKeys(
        spec,
        BackupProgram.SETTINGS + "/known_hosts",
        knownAs(spec.backup().orElseThrow().repository()));
  }

  /// The comment of a cluster's key marks its lines in `authorized_keys`.
  private static String ownLines(ClusterSpec spec) {
    return " futago-" + spec.name() + "$";
  }

  /// Returns a shell test for whether the account admits a key of this cluster.
  static String hasKeyOf(ClusterSpec spec) {
    String keys = "~" + WitnessRepository.USER + "/.ssh/authorized_keys";
    return "id %1$s >/dev/null 2>&1 && [ -e %2$s ] && grep -q '%3$s' %2$s"
        .formatted(WitnessRepository.USER, keys, ownLines(spec));
  }

  private static Map<String, Object> accountValues(String ownLines) {
    return Map.of(
        "user",
        WitnessRepository.USER,
        "home",
        "~" + WitnessRepository.USER,
        "ownLines",
        ownLines,
        "rewriteKeys",
        Witness.rewriteKeys(ownLines));
  }

  /// A plan that is only displayed has no key.
  private String script(String name) {
    var values = new HashMap<>(accountValues(ownLines(spec)));
    values.put("directory", WitnessRepository.DIRECTORY);
    values.put("vaults", "./" + Vault.VAULTS);
    values.put("cluster", spec.name());
    values.put("program", needsPgBackRest() ? "pgbackrest" : "sh");
    values.put("addresses", String.join(",", Witness.clients(spec)));
    values.put(
        "key", SshKeys.publicKeyOf(secrets.login()).orElse("KEY") + " futago-" + spec.name());
    values.put("keyLine", Template.render("backup/witness-key-line.sh", values).strip());
    return Template.render("backup/" + name, values);
  }

  private Probe isReady() {
    return Probe.yesOrNo("backup-account", script("witness-account-state.sh"));
  }

  static Run revocation(ClusterSpec spec) {
    return Run.script(Template.render("backup/witness-revoke.sh", accountValues(ownLines(spec))));
  }

  /// Returns the command that admits this account's login for a rehearsal. Over SFTP, that login
  /// can only read. A repository host needs a shell, which only the spare hosts get.
  public Run admitRehearsal(List<String> spareAddresses) {
    String comment = " futago-" + spec.name() + "/rehearsal";
    return Run.script(
        Template.render("backup/witness-rehearsal.sh", accountValues(comment + "$")),
        needsPgBackRest()
            ? ",from=\"%s\",port-forwarding".formatted(String.join(",", spareAddresses))
            : ",command=\"internal-sftp -R\"",
        SshKeys.publicKeyOf(secrets.login()).orElseThrow() + comment);
  }

  /// Whether the hosts have said that the nodes cannot log in yet, because the account is missing
  /// or they lack the current host keys.
  public boolean isPending(Map<String, RemoteNode> hosts) throws InterruptedException {
    if (!WitnessRepository.isUsedBy(spec) || !hosts.containsKey(WitnessSpec.NAME)) {
      return false;
    }
    try {
      Facts facts = ProbeRunner.runOrFail(List.of(isReady()), hosts.get(WitnessSpec.NAME));
      if (!facts.yes(isReady())) {
        return true;
      }
      var keys = hostKeys();
      var all = new HashMap<String, Facts>();
      for (NodeSpec host : spec.hosts()) {
        all.put(
            host.name(), ProbeRunner.runOrFail(List.of(keys.keysOn(host)), hosts.get(host.name())));
      }
      return !keys.areRecorded(all);
    } catch (RemoteException | UnansweredProbeException unknown) {
      // The nodes might still reach it, and their test says why if they do not.
      return false;
    }
  }

  /// Reads the repository through Futago's own login. A node decrypts what it finds, so that the
  /// encryption key stays off the witness.
  CommandResult inspect(Map<String, RemoteNode> hosts)
      throws RemoteException, InterruptedException {
    CommandResult contents =
        hosts
            .get(WitnessSpec.NAME)
            .run(
                Run.script(
                    Template.render("backup/witness-contents.sh", Map.of()),
                    WitnessRepository.DIRECTORY,
                    spec.name()));
    if (!contents.succeeded()) {
      return contents;
    }
    String[] lines = (contents.output() + "\n").split("\n", -1);
    return hosts
        .get(spec.firstNode().name())
        .run(new BackupFiles(spec).checkCopy(secrets, lines[0], lines[1]));
  }

  StepBuilder step(Platform platform) {
    PackageManager packages = platform.packages();
    var actions = new ArrayList<Action>();
    if (needsPgBackRest()) {
      actions.addAll(packages.refresh());
      actions.addAll(packages.installStopped(List.of("pgbackrest")));
    }
    actions.add(
        Run.script(script("witness-account.sh"))
            .withBrief(
                Message.of("stage.brief.backup-account", WitnessRepository.DIRECTORY),
                "useradd --system --create-home " + WitnessRepository.USER));
    return StepBuilder.of("backup.witness")
        .plannedIf(WitnessRepository.isUsedBy(spec))
        .on(Target.WITNESS)
        .probing(host ->
            spec.nodes().contains(host)
                ? List.of(BackupProbes.VERSION)
                : List.of(BackupProbes.VERSION, isReady()))
        .doneWhen(context -> context.yes(isReady()))
        .rule(context -> needsPgBackRest() ? versionConflict(context, platform) : Optional.empty())
        .orMissing("backups.missing.not-yet")
        .runs(actions);
  }

  private Optional<StepState> versionConflict(CheckContext context, Platform platform) {
    boolean nodesUsePgdg =
        platform.repositories().isPresent()
            || !spec.postgresql().version().equals(platform.distributionPostgresql());
    if (nodesUsePgdg && context.text(BackupProbes.VERSION).startsWith("absent")) {
      return context.refused("backups.version.witness-pgdg", spec.postgresql().version());
    }
    Optional<String> onWitness = version(context.facts());
    Optional<String> onNode = version(context.all().get(spec.firstNode().name()));
    return onWitness.isPresent() && onNode.isPresent() && !onWitness.equals(onNode)
        ? context.refused("backups.version.witness", onWitness.get(), onNode.get())
        : Optional.empty();
  }

  private static Optional<String> version(Facts host) {
    return VERSION
        .matcher(host.text(BackupProbes.VERSION))
        .results()
        .map(MatchResult::group)
        .findFirst();
  }
}
