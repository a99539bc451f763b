package futago.ui.frame;

import futago.ui.theme.Icon;
import futago.ui.theme.Keys;
import futago.ui.theme.Language;
import futago.ui.theme.Logo;
import futago.ui.theme.Segments;
import futago.ui.theme.Theme;
import futago.ui.theme.Widgets;
import java.util.Iterator;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;

/// The top bar: Home, cluster menu, pages, notifications, help, theme, language and presentation
/// mode. The controls keep their positions on every page.
final class TopBar extends HBox {

  /// @param page the current page; empty on Home and in the form
  TopBar(Frame frame, HomeController home, ObservableValue<Optional<ClusterPage>> page) {
    super(8);
    Language language = frame.language();
    ObservableValue<Boolean> open = frame.opened().map(Optional::isPresent);
    Button rings =
        Widgets.iconOnly(Icon.HOSTS, language.bind("ui.home"), frame::home, "#home", "brand");
    rings.setGraphic(Logo.of(22));
    rings.setText("Futago");
    var pages =
        Segments.of(
            Stream.of(ClusterPage.values()).map(Optional::of).toList(),
            each -> language.bind(each.orElseThrow().title()),
            page,
            each -> frame.showPage(each.orElseThrow()));
    Iterator<ToggleButton> buttons = pages.getButtons().iterator();
    for (ClusterPage each : ClusterPage.values()) {
      buttons.next().setId("page-" + each.name().toLowerCase(Locale.ROOT));
    }
    pages.visibleProperty().bind(open);
    Region languages =
        Segments.of(
            Language.ALL,
            locale -> new SimpleStringProperty(locale.equals(Locale.JAPANESE) ? "日本語" : "English"),
            language.locale(),
            language::setLocale);
    ObjectProperty<Theme> theme = frame.theme();
    Button themes =
        Widgets.iconOnly(
            Icon.THEME,
            language.bindKey(() -> theme.get().other().title(), theme),
            () -> theme.set(theme.get().other()),
            "#theme");
    Button help =
        Widgets.iconOnly(
            Icon.HELP, language.bind("manual.key", Keys.EXPLAIN), frame::help, "#help");
    ObservableValue<Boolean> canResume = frame.presentation().canResume();
    Button projector =
        Widgets.button(
            language.bindText(
                () ->
                    language.format(
                        canResume.getValue() ? "ui.present.resume" : "ui.present", Keys.PRESENT),
                canResume),
            frame.presentation()::toggle,
            "#present",
            "small");
    projector.disableProperty().bind(page.map(Optional::isEmpty));
    var menus = new ClusterMenus(frame, home);
    Widgets.setChildren(
        this,
        Widgets.noShrink(rings),
        menus.clusters(page),
        Widgets.noShrink(Widgets.styled(pages, "#sides")),
        Widgets.spacer(),
        new BellButton(frame, home),
        help,
        themes,
        Widgets.noShrink(Widgets.styled(languages, "#languages")),
        projector);
    Widgets.styled(this, "top-bar").setAlignment(Pos.CENTER_LEFT);
  }
}
