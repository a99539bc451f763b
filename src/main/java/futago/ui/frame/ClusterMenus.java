package futago.ui.frame;

import futago.ui.home.KnownCluster;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Menus;
import futago.ui.theme.Widgets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;

/// The top bar's menu for switching to another cluster from any page.
record ClusterMenus(Frame frame, HomeController home) {

  /// Creates the menu that names the open cluster and lists all clusters with their status.
  ///
  /// @param page the current page; empty on Home and in the wizard, which belong to no cluster
  MenuButton clusters(ObservableValue<Optional<ClusterPage>> page) {
    Language language = frame.language();
    MenuButton menu = Widgets.styled(new MenuButton(), "#clusters");
    menu.setMnemonicParsing(false);
    menu.setPrefWidth(176);
    menu.setMinWidth(100);
    menu.visibleProperty().bind(home.model().all().map(all -> !all.isEmpty()));
    language.observe(
        () -> {
          Optional<OpenCluster> open = frame.shown();
          boolean simulated = open.filter(OpenCluster::isSimulated).isPresent();
          menu.setText(
              simulated
                  ? language.format("ui.top.simulated")
                  : open.map(each ->
                          each.isLab() ? language.format("ui.welcome.lab") : each.known().name())
                      .orElse(language.format("ui.home.title")));
          Widgets.toggleStyle(menu, "simulated", simulated);
        },
        frame.opened(),
        page);
    Menus.fill(
        menu,
        () -> {
          home.reload();
          var items = new ArrayList<MenuItem>();
          home.model()
              .all()
              .get()
              .forEach(each ->
                  items.add(item(each, language.format(each.state().getValue().message()))));
          frame
              .opened()
              .get()
              .flatMap(OpenCluster::form)
              .ifPresent(form ->
                  items.add(
                      Menus.item(
                          new Label(language.format("ui.form"), Icon.EDIT.of(16)),
                          "",
                          () -> form.open("", List.of()),
                          "#menu-form")));
          return items;
        });
    return menu;
  }

  private MenuItem item(KnownCluster cluster, String detail) {
    var title =
        new Label(
            cluster.name() + " · " + cluster.hosts(),
            Widgets.dot("toned", cluster.state().getValue().tone().style()));
    return Menus.item(title, detail, () -> home.open(cluster), "menu-cluster");
  }
}
