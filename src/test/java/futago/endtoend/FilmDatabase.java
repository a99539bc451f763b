package futago.endtoend;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The public sample database Pagila if it is beside the checkout, and otherwise a schema of our
/// own with the objects that the tests name.
public final class FilmDatabase {
  static final Path PAGILA = Path.of("../shared/samples/pagila");

  private FilmDatabase() {}

  /// The SQL files to load, in order.
  public static List<Path> files() {
    return Files.isDirectory(PAGILA)
        ? List.of(PAGILA.resolve("pagila-schema.sql"), PAGILA.resolve("pagila-data.sql"))
        : List.of(Path.of("src/test/resources/endtoend/without-pagila.sql"));
  }
}
