package futago.ui.settings;

import futago.spec.ClusterSpec;
import futago.text.Message;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The wizard that describes a new cluster or edits an existing one, with a diagram beside its
/// pages.
public final class ConnectView extends VBox {
  private static final double SIDE_WIDTH = 300;

  private final Form form;
  private final Language language;
  private final Callbacks callbacks;
  private final WizardModel wizard;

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

  /// A page, which opens when one of its fields gets the focus.
  private final class Page extends VBox implements Hideable {
    private final WizardPage page;

    Page(WizardPage page, Node... parts) {
      super(14, Widgets.wrappingLabel(language.bind(page.titleKey() + ".text"), "slide-why"));
      this.page = page;
      getChildren().addAll(parts);
      Widgets.showWhen(this, wizard.page().isEqualTo(page));
    }

    @Override
    public void reveal() {
      wizard.show(page);
    }
  }

  public ConnectView(
      ConnectModel model, Language language, Assistants assistants, Callbacks callbacks) {
    super(10);
    this.form = new Form(model, language);
    this.language = language;
    this.callbacks = callbacks;
    wizard = new WizardModel(model, new PageTests(model, assistants)::of);
    var all =
        new VBox(
            new Page(WizardPage.HOSTS, new HostsPage(form), recentFiles()),
            new Page(WizardPage.DISK, new DiskPage(form)),
            new Page(WizardPage.PROTECTION, new ProtectionPage(form)),
            new Page(
                WizardPage.BACKUPS,
                BackupCard.of(form, assistants.backups()),
                OffsiteCard.of(form),
                AlertCard.of(form, assistants.alerts())),
            new Page(WizardPage.REVIEW, new ReviewPage(form, wizard)));
    ScrollPane pane =
        Widgets.readingPane(
            Widgets.styled(all, "form"),
            language.bindKey(() -> wizard.page().get().titleKey(), wizard.page()));
    pane.setPrefSize(0, 0);
    var footer = new WizardFooter(form, wizard, this::proceed, () -> submit(callbacks.preview()));
    var main = new VBox(10, Widgets.growHeight(pane), footer);
    main.setPrefWidth(0);
    var columns = new HBox(16, Widgets.growWidth(main), side());
    columns.setMinHeight(0);
    getChildren().addAll(head(), Widgets.growHeight(columns));
    Widgets.styled(this, "connect-view").setMinSize(0, 0);
    wizard
        .page()
        .addListener((_, _, page) -> {
          firstField(page).map(form::view).ifPresent(FieldView::focusInPlace);
          pane.setVvalue(0);
        });
  }

  /// Focuses the first field.
  public void focus() {
    // A ScrollPane's content joins the scene only after CSS is applied.
    applyCss();
    firstField(wizard.page().get()).ifPresent(form::focus);
  }

  /// Returns the field that a new user has to fill in.
  private static Optional<FormField> firstField(WizardPage page) {
    return switch (page) {
      case HOSTS -> Optional.of(FormField.nodeAddress(0));
      case DISK -> Optional.of(FormField.ADDRESS);
      case PROTECTION -> Optional.of(FormField.WITNESS);
      case BACKUPS -> Optional.of(AlertFields.MAIL);
      case REVIEW -> Optional.empty();
    };
  }

  /// Focuses the field that the messages refer to, if any.
  ///
  /// @param node the name of the node that the messages are about
  public void focusFieldFor(String node, List<Message> messages) {
    messages.forEach(each -> form.focusFieldFor(node, each));
  }

  private Node head() {
    return Widgets.row(
        8,
        Widgets.iconOnly(Icon.CLOSE, language.bind("ui.close"), callbacks.back(), "#connect-back"),
        new PageBar(form, wizard),
        Widgets.spacer());
  }

  private Node recentFiles() {
    HBox recent = Widgets.row(10, Widgets.label(language.bind("ui.connect.recent"), "faint"));
    for (Path file : callbacks.recent()) {
      Hyperlink link =
          Widgets.link(
              file.getFileName().toString(), () -> callbacks.openRecent().accept(file), "recent");
      link.setTooltip(new Tooltip(file.toString()));
      recent.getChildren().add(link);
    }
    Widgets.setShown(recent, !callbacks.recent().isEmpty());
    return recent;
  }

  private Region side() {
    ScrollPane picture =
        Widgets.readingPane(
            new VBox(
                12,
                Widgets.label(language.bind("ui.connect.network"), "section-title"),
                new NetworkView(form),
                new SafeguardsView(form, wizard.page())),
            language.bind("ui.connect.network"));
    picture.setPrefHeight(0);
    var side =
        new VBox(
            10,
            Widgets.growHeight(picture),
            Widgets.wrappingLabel(
                language.bindText(
                    () -> language.format(callbacks.draftStatus().getValue()),
                    callbacks.draftStatus()),
                "#connect-kept",
                "faint"),
            Widgets.row(
                8,
                Widgets.button(
                    language.bind("ui.connect.open"), callbacks.open(), "#connect-open", "small"),
                Widgets.button(
                    language.bind("ui.connect.save"), this::save, "#connect-save", "small")));
    side.setPrefWidth(SIDE_WIDTH);
    return Widgets.noShrink(Widgets.styled(side, "card", "connect-side"));
  }

  /// Continues only if no field is flagged. A valid spec can still contradict the tested hosts.
  private void proceed() {
    form.model().validateAll().ifPresentOrElse(form::focus, () -> submit(callbacks.proceed()));
  }

  /// A file without a witness, backups or alerts means that they were declined, so the questions
  /// must be answered first.
  private void save() {
    Set<String> unanswered = form.model().safeguards().problems().keySet();
    form.model()
        .validate(field -> unanswered.contains(field.path()))
        .ifPresentOrElse(form::focus, () -> submit(callbacks.save()));
  }

  /// Passes the spec on if it is valid; otherwise focuses the first invalid field.
  private void submit(Consumer<ClusterSpec> next) {
    form.model()
        .spec()
        .get()
        .ifPresentOrElse(next, () -> form.model().validateAll().ifPresent(form::focus));
  }
}
