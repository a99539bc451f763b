package futago.operation.importing.source;

import futago.spec.DatabaseEncodings;
import futago.text.Message;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Reads the comments and settings that `pg_dump` puts around the statements of an SQL file. It
/// does not parse SQL, and keeps only the beginning of each line.
final class SqlDumpScanner {
  private static final int KEPT_CHARACTERS = 4096;
  private static final int MOST_DATABASES = 10_000;
  private static final String VERSION = "-- Dumped from database version ";
  private static final Pattern OPENING = Pattern.compile("-- PostgreSQL database (cluster )?dump");
  private static final Pattern CLOSING = Pattern.compile(OPENING + " complete");
  private static final Pattern ENCODING = Pattern.compile("SET client_encoding = '(\\w+)';");

  private final String file;
  private final Optional<String> recodedFrom;
  private final GarbledText garbled = new GarbledText();
  private final List<DumpContents.Database> databases = new ArrayList<>();
  private Optional<Integer> version = Optional.empty();
  private Optional<String> encoding = Optional.empty();
  private boolean hasLines;
  private boolean hasCarriageReturns;
  private boolean hasDefinitions;
  private boolean isInRows;
  private int openings;
  private int closings;

  /// @param recodedFrom see [DumpContents.Text]
  SqlDumpScanner(String file, Optional<String> recodedFrom) {
    this.file = file;
    this.recodedFrom = recodedFrom;
  }

  void scan(Reader text) throws IOException, UnusableDumpException {
    char[] buffer = new char[1 << 16];
    var line = new StringBuilder();
    for (int length = text.read(buffer); length >= 0; length = text.read(buffer)) {
      int start = 0;
      for (int end = 0; end <= length; end++) {
        if (end == length || buffer[end] == '\n') {
          line.append(buffer, start, Math.min(end - start, KEPT_CHARACTERS - line.length()));
          start = end + 1;
          if (end < length) {
            take(line.toString());
            line.setLength(0);
          }
        }
      }
    }
    take(line.toString());
    if (closings < openings || isInRows) {
      throw new UnusableDumpException(Message.of("import.file.cut", file));
    }
    if (openings == 0 && !hasDefinitions) {
      throw new UnusableDumpException(Message.of("import.file.unknown", file));
    }
    if (garbled.isGarbled()) {
      throw new UnusableDumpException(
          Message.of("import.file.garbled", file, String.join(" | ", garbled.samples())));
    }
  }

  private void take(String raw) {
    if (!hasLines) {
      hasLines = true;
      hasCarriageReturns = raw.endsWith("\r");
    }
    String line = raw.endsWith("\r") ? raw.substring(0, raw.length() - 1) : raw;
    if (recodedFrom.isPresent()) {
      line = line.replace("\uFEFF", "");
      garbled.add(line);
    }
    if (isInRows) {
      isInRows = !line.equals("\\.");
    } else if (line.startsWith("--")) {
      takeComment(line);
    } else {
      takeStatement(line);
    }
  }

  private void takeComment(String line) {
    if (OPENING.matcher(line).matches()) {
      openings++;
    } else if (CLOSING.matcher(line).matches()) {
      closings++;
    } else if (line.startsWith(VERSION) && version.isEmpty()) {
      version = DumpContents.versionNumber(line.substring(VERSION.length()));
    }
  }

  private void takeStatement(String line) {
    isInRows = line.startsWith("COPY ") && line.endsWith(" FROM stdin;");
    hasDefinitions |= line.stripLeading().regionMatches(true, 0, "CREATE ", 0, 7);
    if (line.startsWith("CREATE DATABASE ") && databases.size() < MOST_DATABASES) {
      DumpContents.Database.find(line).ifPresent(databases::add);
    } else if (encoding.isEmpty()) {
      encoding = ENCODING.matcher(line).results().map(found -> found.group(1)).findFirst();
    }
  }

  DumpContents.Header header() {
    String declared = encoding.filter(_ -> recodedFrom.isEmpty()).orElse(DatabaseEncodings.UTF8);
    return new DumpContents.Header(version, 0, declared, List.copyOf(databases));
  }

  DumpContents.Text text() {
    return new DumpContents.Text(recodedFrom, hasCarriageReturns, openings > 0, garbled.samples());
  }
}
