package futago.ui.settings;

import futago.spec.Advice;
import futago.spec.ClusterSpec;
import futago.text.Message;
import futago.ui.theme.Columns;
import futago.ui.theme.EqualColumns;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The cluster form: both hosts side by side and their shared settings, with a network preview and
/// the buttons in a side column.
public final class ConnectView extends Columns {
  private final Form form;
  private final Callbacks callbacks;
  private final VBox otherProblems = new VBox(6);
  private final Label count = Widgets.wrappingLabel("", "#connect-problems", "field-problem");

  /// The actions that the form delegates.
  ///
  /// @param recent the recently opened cluster files
  /// @param open prompts for a file and loads it into the form
  /// @param openRecent loads the given file into the form
  /// @param save prompts for a file and saves the spec
  /// @param proceed continues to the installation steps
  /// @param back leaves the form
  /// @param draftStatus the status text that says where the draft is saved
  /// @param preview shows the steps without connecting
  public record Callbacks(
      List<Path> recent,
      Runnable open,
      Consumer<Path> openRecent,
      Consumer<ClusterSpec> save,
      Consumer<ClusterSpec> proceed,
      Runnable back,
      ObservableValue<Message> draftStatus,
      Consumer<ClusterSpec> preview) {
    public Callbacks {
      recent = List.copyOf(recent);
    }
  }

  /// @param tester tests the connection to both hosts
  public ConnectView(
      ConnectModel model,
      Language language,
      HostTester tester,
      BackupAssistant backups,
      AlertTester alerts,
      Callbacks callbacks) {
    super(282);
    this.form = new Form(model, language);
    this.callbacks = callbacks;
    var all =
        new VBox(
            14,
            head(language),
            new EqualColumns(14, HostCard.of(0, form), HostCard.of(1, form)),
            SharedCard.of(form),
            ProtectionCard.of(form),
            BackupCard.of(form, backups),
            AlertCard.of(form, alerts));
    ScrollPane pane = Widgets.scroll(Widgets.styled(all, "form"));
    pane.setMinWidth(0);
    fill(pane, side(tester));
    Widgets.styled(this, "connect-view");
    language.observe(this::update, model.problems());
  }

  /// Focuses the first field.
  public void focus() {
    // A ScrollPane's content joins the scene only after CSS is applied.
    applyCss();
    form.focus(FormField.nodeName(0));
  }

  /// Focuses the field that the messages refer to, if any.
  ///
  /// @param node the name of the node that the messages are about
  public void focusFieldFor(String node, List<Message> messages) {
    messages.forEach(each -> form.focusFieldFor(node, each));
  }

  private Node head(Language language) {
    HBox row =
        Widgets.row(
            8,
            Widgets.iconOnly(
                Icon.PREVIOUS, language.bind("ui.connect.back"), callbacks.back(), "#connect-back"),
            Widgets.label(language.bind("ui.connect.title"), "slide-title"),
            Widgets.spacer(),
            Widgets.button(
                language.bind("ui.connect.open"), callbacks.open(), "#connect-open", "small"),
            Widgets.button(
                language.bind("ui.connect.save"),
                () -> submit(callbacks.save()),
                "#connect-save",
                "small"));
    var head =
        new VBox(
            6,
            row,
            Widgets.wrappingLabel(language.bind("ui.connect.text"), "slide-why"),
            Widgets.wrappingLabel(
                language.bindText(
                    () -> language.format(callbacks.draftStatus().getValue()),
                    callbacks.draftStatus()),
                "#connect-kept",
                "faint"));
    if (!callbacks.recent().isEmpty()) {
      HBox recent = Widgets.row(10, Widgets.label(language.bind("ui.connect.recent"), "faint"));
      callbacks.recent().forEach(file -> recent.getChildren().add(link(file)));
      head.getChildren().add(recent);
    }
    return head;
  }

  private Hyperlink link(Path file) {
    Hyperlink link =
        Widgets.link(
            file.getFileName().toString(), () -> callbacks.openRecent().accept(file), "recent");
    link.setTooltip(new Tooltip(file.toString()));
    return link;
  }

  private Region side(HostTester tester) {
    Language language = form.language();
    Button test =
        Widgets.button(language.bind("ui.connect.test"), () -> test(tester), "#connect-test");
    test.setMaxWidth(Double.MAX_VALUE);
    Button go =
        Widgets.button(language.bind("ui.connect.go"), this::proceed, "#connect-go", "primary");
    go.setMaxWidth(Double.MAX_VALUE);
    go.setDefaultButton(true);
    Button preview =
        Widgets.button(
            language.bind("ui.connect.preview"),
            () -> submit(callbacks.preview()),
            "#connect-preview");
    preview.setMaxWidth(Double.MAX_VALUE);
    otherProblems.setMinWidth(0);
    // In a small window the preview scrolls and the buttons stay in place.
    ScrollPane picture =
        Widgets.readingPane(
            new VBox(
                12,
                Widgets.label(language.bind("ui.connect.network"), "section-title"),
                new NetworkView(form),
                clientsWarning(language),
                advice(language)),
            language.bind("ui.connect.network"));
    VBox.setVgrow(picture, Priority.ALWAYS);
    return Widgets.styled(
        new VBox(
            12,
            picture,
            otherProblems,
            count,
            Widgets.wrappingLabel(
                language.bindText(this::testSummary, form.model().check(0), form.model().check(1)),
                "#connect-test-result",
                "remedy"),
            test,
            preview,
            go),
        "card",
        "connect-side");
  }

  /// Tests both hosts, or leads to the field that prevents the test of one.
  private void test(HostTester tester) {
    ConnectModel model = form.model();
    if (model.login(0).isEmpty() && model.login(1).isEmpty()) {
      model.validateAll().ifPresent(form::focus);
    }
    tester.test(model);
  }

  /// Repeats the result of the test beside its button, because the details can be out of view.
  private String testSummary() {
    ConnectModel model = form.model();
    if (Stream.of(0, 1).allMatch(node -> model.check(node).get() instanceof NodeCheck.None)) {
      return form.language().format("ui.connect.test.text");
    }
    return Stream.of(0, 1).map(this::testSummary).collect(Collectors.joining("\n"));
  }

  private String testSummary(int node) {
    String typed = form.model().text(FormField.nodeName(node)).get().strip();
    Object name =
        typed.isEmpty() ? Message.of(node == 0 ? "ui.connect.first" : "ui.connect.second") : typed;
    String key =
        switch (form.model().check(node).get()) {
          case NodeCheck.None _ -> "ui.connect.test.skipped";
          case NodeCheck.Testing _ -> "ui.connect.test.running";
          case NodeCheck.Failed _ -> "ui.connect.test.failed";
          case NodeCheck.Found _ -> "ui.connect.test.passed";
        };
    return form.language().format(key, name);
  }

  private Label clientsWarning(Language language) {
    var spec = form.model().spec();
    Label label =
        Widgets.wrappingLabel(
            language.bindText(
                () -> spec.get().flatMap(Advice::aboutClients).map(language::format).orElse(""),
                spec),
            "#connect-clients-warning",
            "field-problem");
    return Widgets.showWhen(label, label.textProperty().isNotEmpty());
  }

  /// Creates a label that says which failures the cluster will survive, once the spec is valid.
  private Label advice(Language language) {
    var spec = form.model().spec();
    Label label =
        Widgets.wrappingLabel(
            language.bindText(
                () ->
                    spec.get()
                        .map(Advice::of)
                        .map(
                            it ->
                                language.format(it.survives()) + "\n" + language.format(it.next()))
                        .orElse(""),
                spec),
            "#connect-advice",
            "remedy");
    return Widgets.showWhen(label, label.textProperty().isNotEmpty());
  }

  private void update() {
    Language language = form.language();
    otherProblems
        .getChildren()
        .setAll(
            form.model().problemsWithoutField().stream()
                .map(message -> Widgets.wrappingLabel(language.format(message), "field-problem"))
                .toList());
    int wrong = form.model().problems().get().size();
    count.setText(wrong == 0 ? "" : language.format("ui.connect.problems", wrong));
    Widgets.setShown(count, wrong > 0);
  }

  /// Continues only if no field is flagged. A valid spec can still contradict the tested hosts.
  private void proceed() {
    form.model().validateAll().ifPresentOrElse(form::focus, () -> submit(callbacks.proceed()));
  }

  /// Passes the spec on if it is valid; otherwise focuses the first invalid field.
  private void submit(Consumer<ClusterSpec> next) {
    form.model().validateAll().ifPresent(form::focus);
    form.model().spec().get().ifPresent(next);
  }
}
