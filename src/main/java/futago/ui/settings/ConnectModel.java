package futago.ui.settings;

import futago.operation.build.HostReport;
import futago.platform.Platform;
import futago.spec.BackupSpec;
import futago.spec.ClusterSpec;
import futago.spec.ContentSpec;
import futago.spec.DiskSpec;
import futago.spec.NodeSpec;
import futago.spec.Problem;
import futago.spec.SshSpec;
import futago.text.AsciiNormalizer;
import futago.text.Message;
import futago.ui.theme.Value;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import tools.jackson.databind.node.ObjectNode;

/// The form's input and its validation problems. Use on the JavaFX thread only.
public final class ConnectModel {
  /// The index of the third machine, after those of the two nodes.
  static final int WITNESS = 2;

  private final Map<FormField, StringProperty> typed = new LinkedHashMap<>();
  private final ObjectProperty<DiskKind> diskKind =
      new SimpleObjectProperty<>(this, "diskKind", DiskKind.DEVICE);
  private final Value<Map<String, List<Message>>> problems = new Value<>(Map.of());
  private final Value<Optional<ClusterSpec>> spec = new Value<>(Optional.empty());
  private final List<Value<NodeCheck>> checks =
      Stream.generate(() -> new Value<NodeCheck>(new NodeCheck.None())).limit(WITNESS + 1).toList();
  private final List<FenceDeviceInput> fenceDevices;
  private final Set<FormField> touched = new HashSet<>();
  private final Set<String> deferred = new HashSet<>();
  private final Value<ObjectNode> draftJson = new Value<>(Draft.empty().withoutSecrets());
  private final AlertFields alerts = new AlertFields();
  private final SubnetCheck subnet = new SubnetCheck();
  private final Safeguards safeguards = new Safeguards(this);
  private final Proposals proposals = new Proposals(this);
  private Draft base = Draft.empty();
  private Optional<ClusterSpec> saved = Optional.empty();
  private boolean loading;

  /// The type of DRBD's backing storage.
  enum DiskKind {
    /// A block device on each host.
    DEVICE("ui.connect.disk.device"),
    /// An image file on a loop device, with the same path on both hosts. For evaluation.
    IMAGE("ui.connect.disk.image");

    private final String title;

    DiskKind(String title) {
      this.title = title;
    }

    /// The message key of the label.
    String title() {
      return title;
    }
  }

  /// Creates a form with default values.
  public ConnectModel() {
    Draft.FIELDS.forEach(this::add);
    FormField.FENCING_FIELDS.forEach(this::add);
    fenceDevices =
        List.of(new FenceDeviceInput(0, typed::get), new FenceDeviceInput(1, typed::get));
    Stream.of(
            diskKind,
            safeguards.protection,
            safeguards.backups,
            safeguards.offsite,
            safeguards.alerts)
        .forEach(choice -> choice.addListener((_, _, _) -> check()));
    for (int host = 0; host <= WITNESS; host++) {
      Value<NodeCheck> inspection = checks.get(host);
      loginFields(host)
          .forEach(
              field -> text(field).addListener((_, _, _) -> inspection.set(new NodeCheck.None())));
    }
    text(FormField.ADDRESS).addListener((_, _, _) -> subnet.overruled().set(false));
    subnet.overruled().addListener((_, _, _) -> check());
    check();
  }

  private void add(FormField field) {
    var text = new SimpleStringProperty(this, field.path(), field.preset());
    typed.put(field, text);
    text.addListener((_, _, _) -> {
      if (!loading) {
        touched.add(field);
        proposals.edited(field);
        check();
      }
    });
  }

  /// Fills the form from a spec.
  public void load(ClusterSpec opened) {
    saved = Optional.of(opened);
    load(Draft.of(opened));
  }

  /// Fills the form from a saved draft, which might be incomplete.
  public void load(ObjectNode json) {
    load(Draft.of(json));
  }

  private void load(Draft opened) {
    base = opened.withPerNodeDisks();
    loading = true;
    alerts.clear();
    checks.forEach(check -> check.set(new NodeCheck.None()));
    Draft.FIELDS.forEach(field -> text(field).set(base.at(field).orElse("")));
    for (int node = 0; node < 2; node++) {
      fenceDevices.get(node).load(base.fenceDevice(node));
    }
    for (int host = 0; host <= WITNESS; host++) {
      // Clear a redundant SSH host, or it would still point to the old machine after the address
      // changes.
      StringProperty sshHost = text(FormField.login(host).host());
      if (sshHost.get().equals(text(FormField.hostAddress(host)).get())) {
        sshHost.set("");
      }
    }
    if (value(FormField.WITNESS).isEmpty()) {
      Stream.<Function<FormField.Login, FormField>>of(
              FormField.Login::user,
              FormField.Login::port,
              FormField.Login::identity,
              FormField.Login::sudo)
          .forEach(part ->
              text(part.apply(FormField.login(WITNESS)))
                  .set(text(part.apply(FormField.login(0))).get()));
    }
    safeguards.load(isSavedCluster());
    proposals.reset(isSavedCluster());
    diskKind.set(base.at(FormField.IMAGE).isPresent() ? DiskKind.IMAGE : DiskKind.DEVICE);
    loading = false;
    touched.clear();

    check();
  }

  /// The text of a field.
  StringProperty text(FormField field) {
    return typed.get(field);
  }

  ObjectProperty<DiskKind> diskKind() {
    return diskKind;
  }

  Safeguards safeguards() {
    return safeguards;
  }

  /// Whether the form edits a cluster file, whose cluster might be running.
  boolean isSavedCluster() {
    return saved.isPresent();
  }

  /// Where the backups go according to the cluster file.
  Optional<String> savedRepository() {
    return saved.flatMap(ClusterSpec::backup).map(BackupSpec::to);
  }

  SubnetCheck subnet() {
    return subnet;
  }

  /// The kind of a node's fence device.
  ReadOnlyObjectProperty<FenceDeviceKind> fenceDeviceKind(int node) {
    return fenceDevices.get(node).kind();
  }

  /// Selects the kind of a node's fence device. Both nodes usually have the same kind, so the
  /// second follows the first until they differ.
  void choose(int node, FenceDeviceKind kind) {
    loading = true;
    if (node == 0 && fenceDeviceKind(1).get().equals(fenceDeviceKind(0).get())) {
      fenceDevices.get(1).choose(kind);
    }
    fenceDevices.get(node).choose(kind);
    loading = false;
    check();
  }

  /// The problems to display, by field path. An empty field is not flagged until the user visits it
  /// or submits the form.
  ReadOnlyObjectProperty<Map<String, List<Message>>> problems() {
    return problems;
  }

  /// The spec that the form describes; empty while it is invalid.
  public ReadOnlyObjectProperty<Optional<ClusterSpec>> spec() {
    return spec;
  }

  /// The input in the format of `cluster.json`, without secrets and possibly incomplete.
  public ObservableValue<ObjectNode> draftJson() {
    return draftJson;
  }

  /// The state of a node's connection test.
  ReadOnlyObjectProperty<NodeCheck> check(int node) {
    return checks.get(node);
  }

  void checked(int node, NodeCheck check) {
    checks.get(node).set(check);
    if (node != WITNESS) {
      report(node).ifPresent(report -> proposals.inspected(node, report));
    }
    check();
  }

  /// What the inspection of a machine has found.
  Optional<HostReport> report(int host) {
    return checks.get(host).get() instanceof NodeCheck.Found(HostReport report)
        ? Optional.of(report)
        : Optional.empty();
  }

  /// The platform of the nodes, once it is known.
  Optional<Platform> platform() {
    return report(0).flatMap(HostReport::platform);
  }

  /// Returns the text to display in a field, with any secret removed.
  String mask(FormField field, String typed) {
    String shown = alerts.mask(field, typed);
    if (!shown.equals(typed)) {
      // A new URL on the same server leaves the displayed text unchanged, so no listener would
      // validate it.
      check();
    }
    return shown;
  }

  /// Marks a field as visited, which enables its validation messages.
  void visited(FormField field) {
    text(field).set(mask(field, text(field).get()));
    if (touched.add(field)) {
      check();
    }
  }

  /// Holds back a field's new problems while its value is being composed in other controls.
  void deferProblems(FormField field, boolean composing) {
    if (composing && !problems.get().containsKey(field.path())) {
      deferred.add(field.path());
    } else if (deferred.remove(field.path())) {
      check();
    }
  }

  /// Displays all problems from now on, including those of unvisited fields.
  ///
  /// @return the first field with a problem
  Optional<FormField> validateAll() {
    return validate(_ -> true);
  }

  /// Displays the problems of some fields from now on.
  ///
  /// @return the first of them with a problem, in the order of the pages
  Optional<FormField> validate(Predicate<FormField> wanted) {
    List<FormField> fields =
        typed.keySet().stream()
            .filter(wanted)
            .sorted(Comparator.comparing(field -> WizardPage.of(field.path())))
            .toList();
    touched.addAll(fields);
    deferred.clear();
    check();
    return fields.stream().filter(field -> problems.get().containsKey(field.path())).findFirst();
  }

  /// Returns the problems that belong to no field of the form.
  List<Message> problemsWithoutField() {
    Set<String> known = typed.keySet().stream().map(FormField::path).collect(Collectors.toSet());
    return problems.get().entrySet().stream()
        .filter(entry -> !known.contains(entry.getKey()))
        .flatMap(entry ->
            entry.getValue().stream()
                .map(message -> Message.of("spec.located", entry.getKey(), message)))
        .toList();
  }

  /// The fields that are needed to log in to a machine.
  static List<FormField> loginFields(int host) {
    return Stream.concat(Stream.of(FormField.hostAddress(host)), FormField.login(host).all())
        .toList();
  }

  /// Returns the login of a machine, if its fields are valid. Its address stands in for a name that
  /// is not known yet.
  Optional<NodeSpec> login(int host) {
    List<String> needed = loginFields(host).stream().map(FormField::path).toList();
    if (draft().read().problems().stream().map(Problem::path).anyMatch(needed::contains)) {
      return Optional.empty();
    }
    FormField.Login login = FormField.login(host);
    Optional<String> name = host == WITNESS ? Optional.empty() : value(FormField.nodeName(host));
    return value(FormField.hostAddress(host))
        .map(AsciiNormalizer::text)
        .map(address ->
            new NodeSpec(
                name.orElse(address),
                address,
                "",
                new SshSpec(
                    value(login.host()).map(AsciiNormalizer::text).orElse(address),
                    value(login.port()).map(Integer::valueOf),
                    value(login.user()).map(AsciiNormalizer::text),
                    value(login.identity()),
                    base.jump(host),
                    text(login.sudo()).get().equals("true")),
                Optional.empty()));
  }

  Optional<String> value(FormField field) {
    return Optional.of(typed.get(field).get().strip()).filter(text -> !text.isEmpty());
  }

  private Draft draft() {
    Set<FormField> hidden =
        diskKind.get() == DiskKind.IMAGE
            ? Set.of(FormField.nodeDisk(0), FormField.nodeDisk(1))
            : Set.of(FormField.IMAGE, FormField.IMAGE_SIZE);
    Map<FormField, String> values =
        Draft.FIELDS.stream()
            .filter(field -> !hidden.contains(field))
            .collect(
                Collectors.toMap(field -> field, field -> alerts.unmask(field, text(field).get())));
    for (int node = 0; node < 2; node++) {
      if (!DiskSpec.Volume.isPath(values.getOrDefault(FormField.nodeDisk(node), "").strip())) {
        values.remove(FormField.volumeSize(node));
      }
    }
    safeguards.applyTo(values);
    SortLanguageView.applyTo(values);
    boolean isProtected = safeguards.protection.get() != Safeguards.Protection.NONE;
    Draft kept = safeguards.alerts.get() == Safeguards.Alerts.NONE ? base.withoutAlerts() : base;
    if (!ContentSpec.isConfigurable(values.get(FormField.VERSION).strip())) {
      kept = kept.forTalk();
    }
    return kept.with(
        values,
        fenceDevices.stream().map(device -> device.draft().filter(_ -> isProtected)).toList());
  }

  private void check() {
    if (loading) {
      return;
    }
    Draft.ParseResult reading = draft().read();
    spec.set(reading.spec());
    draftJson.set(draft().withoutSecrets());
    var shown = new LinkedHashMap<>(new FieldProblems(this, fenceDevices).of(reading.problems()));
    // A malformed address is not compared with the hosts' subnets.
    boolean wellFormed = !shown.containsKey(FormField.ADDRESS.path());
    List<Message> outside =
        subnet.check(
            text(FormField.ADDRESS).get(),
            checks.stream().limit(2).filter(_ -> wellFormed).map(Value::get));
    if (!outside.isEmpty()) {
      shown.put(FormField.ADDRESS.path(), outside);
    }
    safeguards.problems().forEach(shown::putIfAbsent);
    shown.keySet().removeIf(path -> deferred.contains(path) || !shouldShow(path));
    problems.set(Map.copyOf(shown));
  }

  private boolean shouldShow(String path) {
    return typed.entrySet().stream()
        .filter(entry -> entry.getKey().path().equals(path))
        .allMatch(entry -> touched.contains(entry.getKey()) || !entry.getValue().get().isBlank());
  }
}
