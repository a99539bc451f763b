package futago.ui.build;

import futago.text.FileErrors;
import futago.ui.theme.FileDialogs;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;

/// The toolbar of a node's output: search, follow, copy and save.
final class PaneTools extends HBox {
  private final NodePaneModel model;
  private final LogView log;
  private final Language language;
  private final FileDialogs files;
  private final TextField query = new TextField();
  private final Label found = Widgets.label("", "faint");
  private final BooleanProperty searching = new SimpleBooleanProperty();

  /// Populated on first use, because every pane has one and few users search.
  private final HBox search = Widgets.styled(Widgets.row(4), "pane-tools");

  PaneTools(NodePaneModel model, LogView log, Language language, FileDialogs files) {
    super(2);
    this.model = model;
    this.log = log;
    this.language = language;
    this.files = files;
    Widgets.showWhen(search, searching);
    var follow = Widgets.noShrink(new CheckBox());
    follow.textProperty().bind(language.bind("ui.pane.follow"));
    follow.selectedProperty().bindBidirectional(log.follow());
    Label lines =
        Widgets.label(
            language.bindText(
                () -> language.format("ui.pane.lines", language.number(model.end().get())),
                model.end()),
            "faint");
    lines.setMinWidth(0);
    Widgets.setChildren(
        this,
        tool(Icon.SEARCH.of(15), "ui.pane.search", this::toggleSearch),
        follow,
        tool(Icon.COPY.of(14), "ui.copy", this::copy),
        Widgets.styled(
            tool(Icon.SAVE.of(15), "ui.pane.save", this::save), "#save-" + model.node().name()),
        Widgets.spacer(),
        lines);
    Widgets.styled(this, "pane-tools").setAlignment(Pos.CENTER_LEFT);
  }

  private Button tool(Node icon, String key, Runnable action) {
    return Widgets.button(icon, language.bind(key), action, "link");
  }

  /// The search bar, visible only during a search.
  Region search() {
    return search;
  }

  void openSearch() {
    showSearch();
    query.requestFocus();
    query.selectAll();
  }

  void copy() {
    Widgets.copy(log.text());
  }

  private void showSearch() {
    if (search.getChildren().isEmpty()) {
      fillSearch();
    }
    searching.set(true);
  }

  private void fillSearch() {
    query.promptTextProperty().bind(language.bind("ui.pane.search-for"));
    query.accessibleTextProperty().bind(language.bind("ui.pane.search-for"));
    query.setOnKeyPressed(event -> {
      if (event.getCode() == KeyCode.ESCAPE) {
        searching.set(false);
        log.requestFocus();
        event.consume();
      } else if (event.getCode() == KeyCode.ENTER) {
        find(event.isShiftDown());
        event.consume();
      }
    });
    HBox.setHgrow(query, Priority.ALWAYS);
    query.setMinWidth(60);
    Widgets.setChildren(
        search,
        query,
        found,
        Widgets.iconOnly(Icon.UP, language.bind("ui.pane.search-up"), () -> find(false)),
        Widgets.iconOnly(Icon.DOWN, language.bind("ui.pane.search-down"), () -> find(true)),
        Widgets.iconOnly(Icon.CLOSE, language.bind("ui.close"), this::toggleSearch));
  }

  private void toggleSearch() {
    if (searching.get()) {
      searching.set(false);
      log.requestFocus();
    } else {
      openSearch();
    }
  }

  /// Finds the next match. A new search starts at the end of the output.
  private void find(boolean forward) {
    String wanted = query.getText().toLowerCase(Locale.ROOT);
    if (wanted.isEmpty()) {
      return;
    }
    OptionalLong hit = log.find(forward, text -> text.toLowerCase(Locale.ROOT).contains(wanted));
    found.setText(hit.isPresent() ? "" : language.format("ui.pane.search-none"));
    hit.ifPresent(log::reveal);
  }

  private void save() {
    var question =
        new FileDialogs.ChooserRequest(
            language.format("ui.pane.save"),
            "futago-" + model.node().name() + ".log",
            Optional.empty(),
            List.of());
    files.save(question, getScene().getWindow()).ifPresent(this::save);
  }

  private void save(Path file) {
    try {
      Files.writeString(file, log.allText());
      found.setText("");
    } catch (IOException e) {
      showSearch();
      found.setText(language.format("ui.pane.save-failed", FileErrors.reason(e)));
    }
  }
}
