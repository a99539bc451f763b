package futago.operation.importing;

import futago.command.Secret;
import futago.operation.PlanningException;
import futago.operation.importing.catalog.Exclusions;
import futago.operation.importing.source.DumpFile;
import futago.operation.importing.source.ImportSource;
import futago.operation.importing.source.ServerUri;
import futago.spec.SystemLocale;
import futago.text.AsciiNormalizer;
import futago.text.Message;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// What the user wants to import, and how.
///
/// @param databases the databases to import; empty for the one in the URI, or else for all
/// @param newName the name that the only database gets in the cluster
/// @param locale the locale to use in place of the source's
public record ImportRequest(
    Mode mode,
    ImportSource source,
    List<String> databases,
    Optional<String> newName,
    Optional<SystemLocale> locale,
    Set<Choice> choices,
    Exclusions exclusions) {
  private static final int LONGEST_NAME_BYTES = 63;

  /// How far the import goes.
  public enum Mode {
    /// Lists the findings.
    CHECK,
    /// Copies and compares while the source stays in use, and drops the copy.
    REHEARSE,
    MOVE,
    /// Stops an import, and undoes what it has changed.
    CANCEL
  }

  /// A decision that Futago leaves to the user.
  public enum Choice {
    KEEP_UNLOGGED("import.choice.keep-unlogged"),
    DROP_OIDS("import.choice.drop-oids"),
    /// Lifts a read-only default, and a connection limit of 0.
    WRITABLE("import.choice.writable"),
    /// The user has stopped the applications, so Futago does not change the source.
    WRITERS_STOPPED("import.choice.writers-stopped");

    private final String key;

    Choice(String key) {
      this.key = key;
    }

    /// Returns the name of the option, or in the GUI the label of the check box.
    public Message label() {
      return Message.of(key);
    }
  }

  /// The input as it was typed.
  ///
  /// @param password the source's password, if it was given apart from the URI
  public record Typed(
      String source,
      Optional<Secret> password,
      List<String> databases,
      Optional<String> newName,
      Optional<String> locale,
      Set<Choice> choices,
      Exclusions exclusions) {
    /// Validates the input.
    ///
    /// @param home the directory that `~` expands to
    /// @throws PlanningException with all problems
    public ImportRequest validate(Mode mode, Path home) throws PlanningException {
      var problems = new ArrayList<Message>();
      Optional<SystemLocale> parsed =
          locale.map(name -> AsciiNormalizer.text(name).strip()).flatMap(SystemLocale::parse);
      if (locale.isPresent() && parsed.isEmpty()) {
        problems.add(Message.of("spec.postgresql.locale", locale.get()));
      }
      Stream.concat(databases.stream(), newName.stream())
          .filter(name ->
              name.isEmpty()
                  || name.getBytes(StandardCharsets.UTF_8).length > LONGEST_NAME_BYTES
                  || name.indexOf('\0') >= 0)
          .forEach(
              name -> problems.add(Message.of("import.source.name", name, LONGEST_NAME_BYTES)));
      exclusions.names().stream()
          .filter(name -> !Exclusions.isSupported(name))
          .forEach(name -> problems.add(Message.of("import.source.exclusion", name)));
      try {
        ImportSource found = ImportSource.parse(source, home);
        if (found instanceof ServerUri uri && password.isPresent()) {
          found = uri.withPassword(password.get());
        }
        if (problems.isEmpty()) {
          return new ImportRequest(
              mode,
              found,
              databases.stream().distinct().toList(),
              newName,
              parsed,
              choices,
              exclusions);
        }
      } catch (PlanningException e) {
        problems.addAll(0, e.problems());
      }
      throw new PlanningException(PlanningException.Kind.INVALID_INPUT, problems);
    }
  }

  boolean has(Choice choice) {
    return choices.contains(choice);
  }

  boolean isFile() {
    return source instanceof DumpFile;
  }

  /// Whether the move that this request makes, or prepares, turns the source's clients away.
  boolean stopsWriters() {
    return !isFile() && !has(Choice.WRITERS_STOPPED);
  }

  /// Returns the databases that were asked for by name. `postgres` in a URI only says where to log
  /// in.
  List<String> namedDatabases() {
    return databases.isEmpty() && source instanceof ServerUri uri
        ? uri.database().filter(name -> !name.matches("postgres|template1")).stream().toList()
        : databases;
  }
}
