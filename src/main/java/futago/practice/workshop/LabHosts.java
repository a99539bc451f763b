package futago.practice.workshop;

import futago.cluster.client.RoleTarget;
import futago.cluster.model.Finding;
import futago.cluster.reading.ClusterNodes;
import futago.command.Secret;
import futago.local.PrivateFiles;
import futago.operation.build.BackupAccess;
import futago.operation.build.FencingSecrets;
import futago.operation.build.PostgresPassword;
import futago.operation.drill.DrillEnvironment;
import futago.operation.drill.PlugControl;
import futago.operation.drill.PowerException;
import futago.practice.lab.Lab;
import futago.practice.lab.LabException;
import futago.practice.lab.LabFiles;
import futago.practice.lab.Prerequisites;
import futago.remote.ssh.Credentials;
import futago.remote.ssh.NodeConnector;
import futago.remote.ssh.SshConnector;
import futago.remote.ssh.SshFiles;
import futago.spec.ClusterSpec;
import futago.spec.InvalidSpecException;
import futago.spec.NodeSpec;
import futago.spec.SpecReader;
import futago.spec.SpecWriter;
import futago.spec.WitnessSpec;
import futago.text.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The running machines of the practice lab. The lab's passwords are fixed and documented, because
/// nothing outside the lab can reach it.
public final class LabHosts implements PracticeHosts {
  private static final String DATABASE_PASSWORD = "futago-lab";

  private final Lab lab;
  private final LabProcess process;
  private final Locale language;
  private final Runnable shutDown;
  private final ClusterSpec equipped;
  private final SshConnector connector;
  private final AlertInbox inbox;

  LabHosts(Lab lab, LabProcess process, Locale language, Runnable shutDown)
      throws IOException, InvalidSpecException {
    this.lab = lab;
    this.process = process;
    this.language = language;
    this.shutDown = shutDown;
    LabFiles files = lab.files();
    Set<Protection> available = EnumSet.allOf(Protection.class);
    if (!Prerequisites.hasFenceDevices()) {
      available.remove(Protection.FENCING);
    }
    ClusterSpec all =
        SpecReader.read(files.servicesJson())
            .withHosts(
                SpecReader.read(files.protectedJson()).nodes(),
                SpecReader.read(files.witnessJson()).witness());
    equipped = Protection.only(all, available);
    connector =
        new SshConnector(
            new SshFiles(
                files.directory(),
                lab.writeSshConfig(),
                List.of(files.knownHosts()),
                Optional.empty(),
                "root"));
    NodeSpec server = all.witness().flatMap(WitnessSpec::host).orElseThrow();
    inbox = new AlertInbox(() -> connector.connect(server, Credentials.NONE, _ -> false));
  }

  /// Connects with the lab's own key and host keys.
  public NodeConnector connector() {
    return connector::connect;
  }

  /// The lab's secrets, under the names of the environment variables that would supply them.
  public Map<String, String> secrets() {
    return Map.of(
        PostgresPassword.VARIABLE, DATABASE_PASSWORD,
        FencingSecrets.VARIABLE, "lab-switch",
        BackupAccess.KEY, "0000-0000-0000-0000-0000-0000-0000");
  }

  /// The cluster as the last session left it; at first, it has no protection.
  public ClusterSpec currentSpec() throws InvalidSpecException {
    return Files.exists(specFile())
        ? SpecReader.read(specFile())
        : Protection.only(equipped, Set.of());
  }

  /// Saves the cluster's spec for the next session and for the CLI.
  public void save(ClusterSpec spec) throws IOException {
    PrivateFiles.replace(specFile(), SpecWriter.writeForEditing(spec), false);
  }

  private Path specFile() {
    return lab.files().directory().resolve("workshop.json");
  }

  /// The directory for the lab's journals, apart from those of a real cluster of the same name.
  public Path stateDirectory() {
    return lab.files().directory().resolve("state");
  }

  @Override
  public ClusterSpec equippedSpec() {
    return equipped;
  }

  @Override
  public Secret databasePassword() {
    return Secret.of(DATABASE_PASSWORD);
  }

  @Override
  public void power(String node, boolean on) throws PracticeException, InterruptedException {
    process.run(language, _ -> {}, "power", node, on ? "on" : "off");
  }

  @Override
  public boolean isOn(String node) {
    return lab.isOn(node);
  }

  @Override
  public void cut(NetworkCut cut) throws PracticeException, InterruptedException {
    process.run(
        language,
        _ -> {},
        "network",
        switch (cut) {
          case NONE -> "restore";
          case REPLICATION -> "cut-replication";
          case ALL -> "cut";
        });
  }

  /// Connects only through the nodes, because outside the lab the virtual IP might belong to a real
  /// host.
  @Override
  public DrillEnvironment drillEnvironment(ClusterSpec spec, ClusterNodes nodes) {
    List<String> routes = spec.nodes().stream().map(NodeSpec::name).toList();
    return DrillEnvironment.real(
        spec,
        nodes,
        new RoleTarget(spec, nodes::get, routes, Optional.empty()),
        Optional.of(new Power()));
  }

  private final class Power implements PlugControl {
    @Override
    public Message description() {
      return Message.of("drill.power.lab", PracticeLab.NAME);
    }

    @Override
    public void off(String node) throws PowerException, InterruptedException {
      set(node, false);
    }

    @Override
    public void on(String node) throws PowerException, InterruptedException {
      set(node, true);
    }

    @Override
    public void pullPlug(String node) throws PowerException, InterruptedException {
      try {
        lab.stopFenceDevice(node);
      } catch (LabException e) {
        throw new PowerException(new Finding(e.userMessage(), e.remedy()), e);
      }
      off(node);
    }

    private void set(String node, boolean on) throws PowerException, InterruptedException {
      try {
        power(node, on);
      } catch (PracticeException e) {
        throw new PowerException(
            new Finding(e.userMessage(), Message.of("workshop.lab.restart")), e);
      }
    }
  }

  @Override
  public Optional<AlertInbox> inbox() {
    return Optional.of(inbox);
  }

  @Override
  public Optional<OldServer> oldServer() {
    return Optional.of(() -> {
      process.run(language, _ -> {}, "up", "--old-server");
      return new OldServer.Login(
          lab.settings().network().oldServer(), Secret.of(Lab.OLD_SERVER_PASSWORD));
    });
  }

  @Override
  public void close() {
    inbox.close();
    shutDown.run();
  }
}
