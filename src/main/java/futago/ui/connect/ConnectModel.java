package futago.ui.connect;

import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.spec.SshSpec;
import futago.text.Message;
import futago.ui.look.Value;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import tools.jackson.databind.node.ObjectNode;

/// What is typed into the form, and what is wrong with it. Only to be used on the window's thread.
public final class ConnectModel {
  private final Map<FormField, StringProperty> typed = new LinkedHashMap<>();
  private final ObjectProperty<DiskKind> diskKind =
      new SimpleObjectProperty<>(this, "diskKind", DiskKind.DEVICE);
  private final Value<Map<String, List<Message>>> problems = new Value<>(Map.of());
  private final Value<Optional<ClusterSpec>> spec = new Value<>(Optional.empty());
  private final List<Value<NodeCheck>> checks =
      List.of(new Value<>(new NodeCheck.None()), new Value<>(new NodeCheck.None()));
  private final List<PowerSwitch> switches;
  private final Set<FormField> touched = new HashSet<>();
  private final Value<ObjectNode> kept = new Value<>(Draft.empty().kept());
  private final AlertFields alerts = new AlertFields();
  private Draft base = Draft.empty();
  private boolean strict;
  private boolean loading;

  /// What DRBD gets to keep its data on.
  enum DiskKind {
    /// A disk of each host.
    DEVICE("ui.connect.disk.device"),
    /// A file on a loop device, the same on both, to try it out.
    IMAGE("ui.connect.disk.image");

    private final String title;

    DiskKind(String title) {
      this.title = title;
    }

    /// What it is called, a text key.
    String title() {
      return title;
    }
  }

  /// A form with what is usual, to be filled in.
  public ConnectModel() {
    Draft.FIELDS.forEach(this::add);
    FormField.SWITCHES.forEach(this::add);
    switches = List.of(new PowerSwitch(0, typed::get), new PowerSwitch(1, typed::get));
    diskKind.addListener((_, _, _) -> check());
    check();
  }

  private void add(FormField field) {
    var text = new SimpleStringProperty(this, field.path(), field.preset());
    typed.put(field, text);
    text.addListener(
        (_, _, _) -> {
          if (!loading) {
            touched.add(field);
            check();
          }
        });
  }

  /// Shows what a spec says.
  public void load(ClusterSpec opened) {
    load(Draft.of(opened));
  }

  /// Shows what was typed earlier, whole or not.
  public void load(ObjectNode kept) {
    load(Draft.of(kept));
  }

  private void load(Draft opened) {
    base = opened.withDisksAtTheNodes();
    loading = true;
    alerts.clear();
    Draft.FIELDS.forEach(field -> text(field).set(base.at(field).orElse("")));
    for (int node = 0; node < 2; node++) {
      switches.get(node).load(base.powerSwitch(node));
      // Left there, it would still lead to the old machine when another address is typed.
      StringProperty host = text(FormField.login(node).host());
      if (host.get().equals(text(FormField.nodeAddress(node)).get())) {
        host.set("");
      }
    }
    diskKind.set(base.at(FormField.IMAGE).isPresent() ? DiskKind.IMAGE : DiskKind.DEVICE);
    loading = false;
    touched.clear();
    checks.forEach(check -> check.set(new NodeCheck.None()));
    check();
  }

  /// What is typed into a field.
  StringProperty text(FormField field) {
    return typed.get(field);
  }

  /// What DRBD gets.
  ObjectProperty<DiskKind> diskKind() {
    return diskKind;
  }

  /// Which kind of power switch a node has.
  ReadOnlyObjectProperty<SwitchKind> switchKind(int node) {
    return switches.get(node).kind();
  }

  /// Chooses the kind of a node's power switch. Two nodes mostly have the same, so the second one
  /// follows the first for as long as they have.
  void choose(int node, SwitchKind kind) {
    loading = true;
    if (node == 0 && switchKind(1).get().equals(switchKind(0).get())) {
      switches.get(1).choose(kind);
    }
    switches.get(node).choose(kind);
    loading = false;
    check();
  }

  /// Everything that is wrong and to be shown, by the field's path. A field that nobody has been at
  /// is not blamed for being empty before the person wants to go on.
  ReadOnlyObjectProperty<Map<String, List<Message>>> problems() {
    return problems;
  }

  /// The spec that is typed, where nothing is wrong with it.
  public ReadOnlyObjectProperty<Optional<ClusterSpec>> spec() {
    return spec;
  }

  /// What is typed, in the form of `cluster.json`, whole or not.
  public ObservableValue<ObjectNode> kept() {
    return kept;
  }

  /// What became of testing the connection to a node.
  ReadOnlyObjectProperty<NodeCheck> check(int node) {
    return checks.get(node);
  }

  void checked(int node, NodeCheck check) {
    checks.get(node).set(check);
    check();
  }

  /// What a field shows of a text: no secret.
  String hide(FormField field, String typed) {
    String shown = alerts.hide(field, typed);
    if (!shown.equals(typed)) {
      // Another address on the same server changes nothing that is shown.
      check();
    }
    return shown;
  }

  /// The person has been at a field.
  void visited(FormField field) {
    text(field).set(hide(field, text(field).get()));
    if (touched.add(field)) {
      check();
    }
  }

  /// From now on everything that is wrong is shown.
  ///
  /// @return the first field with a problem
  Optional<FormField> insist() {
    strict = true;
    check();
    return typed.keySet().stream()
        .filter(field -> problems.get().containsKey(field.path()))
        .findFirst();
  }

  /// What is wrong and belongs to no field of the form.
  List<Message> elsewhere() {
    Set<String> known = typed.keySet().stream().map(FormField::path).collect(Collectors.toSet());
    return problems.get().entrySet().stream()
        .filter(entry -> !known.contains(entry.getKey()))
        .flatMap(
            entry ->
                entry.getValue().stream()
                    .map(message -> Message.of("ui.open.problem", entry.getKey(), message)))
        .toList();
  }

  /// How to log in to a node, where what is typed is enough for that: its disk may still be
  /// missing, for it is picked from what the node has.
  Optional<NodeSpec> login(int node) {
    Pattern needed =
        Pattern.compile("nodes\\[" + node + "]\\.(name|address|ssh\\.(host|port|user|identity))");
    if (draft().read().problems().stream().anyMatch(it -> needed.matcher(it.path()).matches())) {
      return Optional.empty();
    }
    String address = value(FormField.nodeAddress(node)).orElseThrow();
    FormField.Login login = FormField.login(node);
    return Optional.of(
        new NodeSpec(
            value(FormField.nodeName(node)).orElseThrow(),
            address,
            value(FormField.nodeInterface(node)).orElse(""),
            new SshSpec(
                value(login.host()).orElse(address),
                value(login.port()).map(Integer::valueOf),
                value(login.user()),
                value(login.identity()),
                base.jump(node),
                typed.get(login.sudo()).get().equals("true")),
            Optional.empty()));
  }

  private Optional<String> value(FormField field) {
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
                Collectors.toMap(field -> field, field -> alerts.meant(field, text(field).get())));
    return base.with(values, switches.stream().map(PowerSwitch::draft).toList());
  }

  private void check() {
    if (loading) {
      return;
    }
    Draft.Reading reading = draft().read();
    spec.set(reading.spec());
    kept.set(draft().kept());
    var shown = new LinkedHashMap<>(new FieldProblems(this, switches).of(reading.problems()));
    shown.keySet().removeIf(path -> !isDue(path));
    problems.set(Map.copyOf(shown));
  }

  private boolean isDue(String path) {
    return strict
        || typed.entrySet().stream()
            .filter(entry -> entry.getKey().path().equals(path))
            .allMatch(
                entry -> touched.contains(entry.getKey()) || !entry.getValue().get().isBlank());
  }
}
