package futago.operation.database;

import static java.nio.charset.StandardCharsets.UTF_8;

import futago.cluster.catalog.ActiveServer;
import futago.cluster.catalog.Catalog;
import futago.cluster.catalog.Database;
import futago.cluster.catalog.Login;
import futago.cluster.catalog.RestoredTable;
import futago.operation.PlanningException;
import futago.text.Message;
import java.text.Normalizer;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds what a user has named, and checks new names.
public final class Names {
  /// PostgreSQL silently truncates longer names.
  private static final int LONGEST_BYTES = 63;

  /// PostgreSQL gives these a meaning of their own in place of a role.
  private static final Pattern RESERVED = Pattern.compile("pg_.*|public|none");

  private Names() {}

  /// Removes the spaces around a name, and composes the characters that macOS decomposes.
  static String clean(String typed) {
    return Normalizer.normalize(typed, Normalizer.Form.NFC).strip();
  }

  static boolean matches(String name, String typed) {
    return clean(name).equals(clean(typed));
  }

  public static Database database(Catalog catalog, String typed) throws PlanningException {
    return find(catalog.databases(), Database::name, typed, "databases.unknown.database");
  }

  /// Also finds Futago's own roles, so that a refusal can say what they are.
  public static Login login(Catalog catalog, String typed) throws PlanningException {
    Optional<Login> role = catalog.role(typed);
    return role.isPresent()
        ? role.get()
        : find(catalog.logins(), Login::name, typed, "databases.unknown.login");
  }

  public static RestoredTable restoredTable(Catalog catalog, String database, String typed)
      throws PlanningException {
    String place = database(catalog, database).name();
    List<RestoredTable> all =
        catalog.restoredTables().stream().filter(each -> each.database().equals(place)).toList();
    List<RestoredTable> named = all.stream().filter(each -> each.isNamed(clean(typed))).toList();
    return named.size() == 1
        ? named.getFirst()
        : find(all, RestoredTable::name, typed, "databases.unknown.restored");
  }

  private static <T> T find(List<T> all, Function<T, String> name, String typed, String unknown)
      throws PlanningException {
    Optional<T> found =
        Stream.concat(
                all.stream().filter(each -> name.apply(each).equals(typed)),
                all.stream().filter(each -> matches(name.apply(each), typed)))
            .findFirst();
    String known = all.isEmpty() ? "-" : all.stream().map(name).collect(Collectors.joining(", "));
    return found.orElseThrow(
        () -> PlanningException.invalidInput(Message.of(unknown, typed, known)));
  }

  /// Returns why a new database cannot have this name.
  static Optional<Message> problemOfDatabase(String name, Catalog catalog) {
    return problem(name, Message.of("databases.name.of-database"), encodings(catalog, List.of()));
  }

  /// Returns why a new login of these databases cannot have this name.
  static Optional<Message> problemOfLogin(String name, Catalog catalog, List<Database> databases) {
    return RESERVED.matcher(name).matches() || Login.isReserved(name, catalog.spec())
        ? Optional.of(Message.of("databases.name.reserved", name))
        : problem(name, Message.of("databases.name.of-login"), encodings(catalog, databases));
  }

  private static List<String> encodings(Catalog catalog, List<Database> databases) {
    return Stream.concat(catalog.database(ActiveServer.MAINTENANCE).stream(), databases.stream())
        .map(Database::encoding)
        .toList();
  }

  /// PostgreSQL stores a name in the encoding of the database in which it was created, and compares
  /// it with the bytes that a client sends at login.
  private static Optional<Message> problem(String name, Message what, List<String> encodings) {
    if (name.isEmpty()) {
      return Optional.of(Message.of("databases.name.empty", what));
    }
    if (name.codePoints().anyMatch(Names::isUnprintable)) {
      return Optional.of(Message.of("databases.name.control", what));
    }
    int bytes = name.getBytes(UTF_8).length;
    if (bytes > LONGEST_BYTES) {
      return Optional.of(Message.of("databases.name.long", what, bytes, LONGEST_BYTES));
    }
    return encodings.stream()
        .filter(encoding -> bytes > name.length() && !encoding.matches("UTF8|SQL_ASCII"))
        .findFirst()
        .map(encoding -> Message.of("databases.name.encoding", what, encoding));
  }

  private static boolean isUnprintable(int character) {
    return Character.isISOControl(character)
        || Character.getType(character) == Character.FORMAT
        || character == '\uFFFD';
  }

  /// Reports all problems at once.
  static void requireNone(Stream<Optional<Message>> problems) throws PlanningException {
    List<Message> all = problems.flatMap(Optional::stream).distinct().toList();
    if (!all.isEmpty()) {
      throw new PlanningException(PlanningException.Kind.INVALID_INPUT, all);
    }
  }
}
