package futago.ui.settings;

import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A form field and its path in the spec.
///
/// @param path the path in `cluster.json`, such as `nodes[0].ssh.port`
/// @param kind the type of value
/// @param preset the initial value; can be empty
/// @param name the message key of the label
/// @param prompt the message key of the placeholder text; empty for none
record FormField(String path, Kind kind, String preset, String name, String prompt) {
  /// The type of a field's value.
  enum Kind {
    TEXT,
    NUMBER,
    FLAG,
    /// A check box that determines whether a JSON object exists at all.
    GROUP
  }

  static final FormField NAME = text("name", "pgha", "ui.connect.cluster");
  static final FormField ADDRESS =
      text("virtualIp.address", "ui.connect.virtual-ip").withPrompt("ui.connect.virtual-ip.prompt");
  static final FormField PREFIX =
      number("virtualIp.prefix", "", "ui.connect.prefix").withPrompt("ui.connect.prefix.prompt");
  static final FormField VERSION =
      text("postgresql.version", "ui.connect.version").withPrompt("wizard.detected");
  static final FormField PORT = number("postgresql.port", "5432", "ui.connect.port");
  static final FormField DATABASE =
      text("postgresql.database", "app", "ui.connect.database")
          .withPrompt("ui.connect.database.prompt");
  static final FormField CLIENTS =
      text("postgresql.clients", "ui.connect.clients").withPrompt("ui.connect.clients.prompt");
  static final FormField IMAGE =
      text("drbd.disk.image", "/srv/images/pgsql-data.img", "ui.connect.image");
  static final FormField IMAGE_SIZE = number("drbd.disk.sizeMiB", "1024", "ui.connect.image.size");
  static final FormField DRBD_RESOURCE = text("drbd.resource", "pgsql", "ui.connect.drbd.resource");
  static final FormField DRBD_DEVICE = text("drbd.device", "/dev/drbd0", "ui.connect.drbd.device");
  static final FormField DRBD_PORT = number("drbd.port", "7788", "ui.connect.drbd.port");
  static final FormField DRBD_MOUNT =
      text("drbd.mount", "/mnt/pgsql-data", "ui.connect.drbd.mount");
  static final FormField DRBD_RATE = text("drbd.resyncRate", "40M", "ui.connect.drbd.rate");

  static final FormField WITNESS =
      text("witness.address", "ui.connect.address").withPrompt("ui.connect.witness.prompt");

  /// Whether Futago logs in to the witness. Must be applied after the witness's SSH fields, which
  /// it can remove.
  static final FormField WITNESS_LOGIN =
      new FormField("witness.ssh", Kind.GROUP, "true", "ui.connect.witness.login", "");

  static final FormField PAUSE =
      number("failover.toleratedPauseSeconds", "", "ui.connect.pause")
          .withPrompt("ui.connect.pause.prompt");

  static final FormField BACKUP =
      text("backup.to", "ui.backup.to").withPrompt("ui.backup.to.prompt");
  static final FormField BACKUP_DAYS =
      number("backup.keepDays", "", "ui.backup.days").withPrompt("ui.backup.days.prompt");
  static final FormField BACKUP_AT =
      text("backup.at", "ui.backup.at").withPrompt("ui.backup.at.prompt");
  static final FormField BACKUP_IDENTITY = text("backup.identity", "ui.backup.identity");
  static final FormField BACKUP_REGION = text("backup.region", "ui.backup.region");
  static final FormField OFFSITE =
      text("backup.offsite", "offsite.wizard.location")
          .withPrompt("offsite.wizard.location.prompt");

  /// All fields except those of fence devices and alerts, in input order.
  static final List<FormField> ALL =
      Stream.of(
              Stream.of(NAME),
              ofBoth(node -> Stream.concat(place(node), login(node).all())),
              Stream.of(ADDRESS, PREFIX, VERSION, PORT, DATABASE, CLIENTS, IMAGE, IMAGE_SIZE),
              Stream.of(DRBD_RESOURCE, DRBD_DEVICE, DRBD_PORT, DRBD_MOUNT, DRBD_RATE),
              ofBoth(node -> Stream.of(linkInterface(node), linkAddress(node))),
              Stream.of(WITNESS),
              login(ConnectModel.WITNESS).all(),
              Stream.of(WITNESS_LOGIN, PAUSE),
              Stream.of(BACKUP, BACKUP_DAYS, BACKUP_AT, BACKUP_IDENTITY, BACKUP_REGION, OFFSITE))
          .flatMap(fields -> fields)
          .toList();

  /// The fence device fields. The kind of device determines which of them apply.
  static final List<FormField> FENCING_FIELDS =
      ofBoth(node ->
              Stream.of(
                      Stream.of(fenceAgent(node), fenceSecret(node)),
                      FenceDeviceKind.OPTIONS.stream().map(option -> fenceOption(node, option)),
                      Stream.of(fenceExtraOptions(node)))
                  .flatMap(fields -> fields))
          .toList();

  /// The SSH fields of a host.
  record Login(FormField host, FormField port, FormField user, FormField identity, FormField sudo) {
    /// @param owner the host's path in the spec
    static Login at(String owner) {
      String ssh = owner + ".ssh.";
      return new Login(
          text(ssh + "host", "ui.connect.ssh.host").withPrompt("ui.connect.ssh.same"),
          number(ssh + "port", "", "ui.connect.ssh.port").withPrompt("ui.connect.ssh.22"),
          text(ssh + "user", "root", "ui.connect.ssh.user"),
          text(ssh + "identity", "ui.connect.ssh.identity")
              .withPrompt("ui.connect.ssh.identity.prompt"),
          new FormField(ssh + "sudo", Kind.FLAG, "false", "ui.connect.sudo", ""));
    }

    Stream<FormField> all() {
      return Stream.of(host, port, user, identity, sudo);
    }
  }

  /// @param host the index of a node, or [ConnectModel#WITNESS]
  static Login login(int host) {
    return Login.at(host == ConnectModel.WITNESS ? "witness" : "nodes[" + host + "]");
  }

  /// @param host the index of a node, or [ConnectModel#WITNESS]
  static FormField hostAddress(int host) {
    return host == ConnectModel.WITNESS ? WITNESS : nodeAddress(host);
  }

  private static Stream<FormField> place(int node) {
    return Stream.of(
        nodeAddress(node), nodeName(node), nodeInterface(node), nodeDisk(node), volumeSize(node));
  }

  static FormField nodeName(int node) {
    return text(of(node, "name"), "ui.connect.name").withPrompt("wizard.detected");
  }

  static FormField nodeAddress(int node) {
    return text(of(node, "address"), "ui.connect.address")
        .withPrompt(node == 0 ? "ui.connect.address.prompt" : "ui.connect.address.prompt-second");
  }

  static FormField nodeInterface(int node) {
    return text(of(node, "interface"), "ui.connect.interface").withPrompt("wizard.detected");
  }

  static FormField nodeDisk(int node) {
    return text(of(node, "disk.device"), "ui.connect.disk").withPrompt("ui.connect.disk.prompt");
  }

  static FormField volumeSize(int node) {
    return number(of(node, "disk.volumeGiB"), "", "volume.wizard.size");
  }

  static FormField linkInterface(int node) {
    return text(of(node, "replication.interface"), "ui.connect.interface")
        .withPrompt("ui.connect.link.interface.prompt");
  }

  static FormField linkAddress(int node) {
    return text(of(node, "replication.address"), "ui.connect.address")
        .withPrompt(node == 0 ? "ui.connect.link.prompt" : "ui.connect.link.prompt-second");
  }

  static FormField fenceAgent(int node) {
    return text(of(node, "fencing.agent"), "ui.switch.agent").withPrompt("ui.switch.agent.prompt");
  }

  static FormField fenceSecret(int node) {
    return text(of(node, "fencing.secret"), "ui.switch.secret")
        .withPrompt("ui.switch.secret.prompt");
  }

  /// Returns the field for a fence device option. Its label depends on the kind of device.
  static FormField fenceOption(int node, String option) {
    return text(fenceExtraOptions(node).path() + "." + option, "");
  }

  /// Returns the field for all options that have no field of their own.
  static FormField fenceExtraOptions(int node) {
    return text(of(node, "fencing.options"), "ui.switch.more").withPrompt("ui.switch.more.prompt");
  }

  /// The CSS id selector, for tests.
  String id() {
    return "#field-" + path.replaceAll("[^A-Za-z0-9]+", "-");
  }

  private FormField withPrompt(String text) {
    return new FormField(path, kind, preset, name, text);
  }

  private static Stream<FormField> ofBoth(IntFunction<Stream<FormField>> fields) {
    return IntStream.range(0, 2).mapToObj(fields).flatMap(each -> each);
  }

  private static String of(int node, String path) {
    return "nodes[" + node + "]." + path;
  }

  private static FormField text(String path, String name) {
    return text(path, "", name);
  }

  private static FormField text(String path, String preset, String name) {
    return new FormField(path, Kind.TEXT, preset, name, "");
  }

  private static FormField number(String path, String preset, String name) {
    return new FormField(path, Kind.NUMBER, preset, name, "");
  }
}
