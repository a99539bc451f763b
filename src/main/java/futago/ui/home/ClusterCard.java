package futago.ui.home;

import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Value;
import futago.ui.theme.Widgets;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javafx.beans.value.ChangeListener;
import javafx.beans.value.WeakChangeListener;
import javafx.geometry.Pos;
import javafx.scene.Cursor;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.OverrunStyle;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// A cluster's card on the Home page: status, active node, findings and buttons.
public final class ClusterCard extends HBox {

  /// The actions that a card delegates.
  ///
  /// @param form opens a file in the form
  /// @param forget removes the card, or closes the cluster if it is open
  public record Callbacks(
      Consumer<KnownCluster> open, Consumer<Path> form, Consumer<KnownCluster> forget) {}

  /// A strong reference to the listener. The state outlives its cards, so it holds them only
  /// weakly.
  private final ChangeListener<ClusterSummary> following;

  public ClusterCard(KnownCluster cluster, Callbacks callbacks, Language language, ZoneId zone) {
    super(12);
    var state = new Value<>(cluster.state().getValue());
    following = (_, _, now) -> state.set(now);
    cluster.state().addListener(new WeakChangeListener<>(following));
    Label statusLabel = Widgets.wrappingLabel("", "cluster-state");
    Label remedy = Widgets.wrappingLabel("", "remedy");
    Label backup = Widgets.wrappingLabel("", "remedy", "card-backup");
    Label where = Widgets.label("", "faint");
    where.setTextOverrun(OverrunStyle.CENTER_ELLIPSIS);
    HBox title =
        Widgets.row(
            10,
            Widgets.label(cluster.name(), "dialog-title"),
            Widgets.label(cluster.hosts(), "faint"));
    Widgets.setChildren(
        this,
        Widgets.dot(),
        Widgets.growWidth(new VBox(2, title, statusLabel, remedy, backup, where)),
        buttons(cluster, callbacks, language));
    setAlignment(Pos.CENTER_LEFT);
    setCursor(Cursor.HAND);
    setOnMouseClicked(_ -> callbacks.open().accept(cluster));
    language.observe(
        () -> {
          ClusterSummary now = state.get();
          getStyleClass().setAll("card", "now", "cluster-card", now.tone().style());
          statusLabel.setText(language.format(now.message()));
          remedy.setText(
              now.findings().stream()
                  .limit(3)
                  .map(each ->
                      language.format(
                          each.what().equals(now.message()) ? each.remedy() : each.what()))
                  .collect(Collectors.joining("\n")));
          Widgets.setShown(remedy, !now.findings().isEmpty());
          backup.setText(now.backup().map(language::format).orElse(""));
          Widgets.setShown(backup, now.backup().isPresent());
          where.setText(
              cluster
                  .last()
                  .get()
                  .filter(_ -> !now.runs())
                  .map(last ->
                      language.format(
                          "ui.recent.last", language.format(last.at(), zone), last.what()))
                  .or(() -> cluster.file().map(Path::toString))
                  .orElseGet(() ->
                      language.format(
                          cluster.kind() == KnownCluster.Kind.LAB
                              ? "ui.welcome.lab"
                              : "ui.top.simulated")));
        },
        state,
        cluster.last());
  }

  Button openButton() {
    return (Button) lookup(".card-open");
  }

  private static HBox buttons(KnownCluster cluster, Callbacks callbacks, Language language) {
    KnownCluster.Kind kind = cluster.kind();
    Button open =
        Widgets.button(
            language.bind(
                switch (kind) {
                  case OPEN, LAB -> "ui.home.back";
                  case SAVED, BROKEN -> "ui.welcome.saved.button";
                  case DRAFT -> "ui.run.go-on";
                }),
            () -> callbacks.open().accept(cluster),
            "card-open");
    open.setPrefWidth(112);
    Button form =
        Widgets.iconOnly(
            Icon.EDIT,
            language.bind("ui.form"),
            () -> cluster.file().ifPresent(callbacks.form()),
            "card-form");
    form.setVisible(
        cluster.file().isPresent()
            && (kind == KnownCluster.Kind.OPEN || kind == KnownCluster.Kind.SAVED));
    Button forget =
        Widgets.iconOnly(
            Icon.CLOSE,
            language.bind(kind.isOpen() ? "ui.close" : "ui.home.forget"),
            () -> callbacks.forget().accept(cluster),
            "card-forget");
    return Widgets.noShrink(Widgets.row(4, open, form, forget));
  }
}
