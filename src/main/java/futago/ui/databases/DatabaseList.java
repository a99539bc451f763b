package futago.ui.databases;

import futago.cluster.catalog.ActiveServer;
import futago.cluster.catalog.Catalog;
import futago.cluster.catalog.Database;
import futago.operation.database.DropDatabase;
import futago.operation.database.DumpDatabase;
import futago.text.Message;
import futago.ui.theme.FileDialogs;
import futago.ui.theme.Widgets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Button;

/// The databases with their sizes and owners, and what can be done with each.
record DatabaseList(DatabasesModel model, FileDialogs files, Parts parts) {

  /// @param add opens the form for a new database
  Node card(Runnable add) {
    return parts.card(
        "databases.tab.databases",
        parts.list(
            model.catalog(),
            "#database-list",
            catalog -> catalog.databases().stream().map(each -> row(catalog, each)).toList()),
        Widgets.button(
            parts.language().bind("databases.add-database"), add, "#database-add", "small"));
  }

  private Node row(Catalog catalog, Database database) {
    Button dump = parts.button("databases.dump-button", () -> {}, "database-dump");
    dump.setOnAction(_ ->
        chooseDump(database, dump)
            .ifPresent(file ->
                model.propose(
                    "step.database.dump.title",
                    new DumpDatabase(database.name(), file, model.activeNode()))));
    Button drop = parts.button("databases.drop-button", () -> {}, "database-drop");
    drop.setOnAction(_ -> drop(database, drop));
    drop.setDisable(database.name().equals(ActiveServer.MAINTENANCE));
    return parts.row(
        database.name(),
        Message.of("databases.size-and-owner", database.size(), database.owner()),
        catalog.describeLogins(database),
        dump,
        drop);
  }

  /// Without backups, a dump takes their place.
  private void drop(Database database, Node button) {
    boolean hasBackups = model.spec().backup().isPresent();
    Optional<Path> dump = hasBackups ? Optional.empty() : chooseDump(database, button);
    if (hasBackups || dump.isPresent()) {
      model.propose("step.database.drop.title", new DropDatabase(database.name(), dump));
    }
  }

  private Optional<Path> chooseDump(Database database, Node button) {
    var question =
        new FileDialogs.ChooserRequest(
            parts.language().format("step.database.dump.title"),
            DumpDatabase.fileName(database.name(), model.now()),
            Optional.empty(),
            List.of());
    return files.save(question, button.getScene().getWindow());
  }
}
