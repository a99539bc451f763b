package futago.operation.importing.source;

import futago.spec.DatabaseEncodings;
import java.io.EOFException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/// Reads the beginning of an archive of `pg_dump`, so that its version is known before the upload.
final class ArchiveHeader {
  static final String MAGIC = "PGDMP";

  private static final int CUSTOM_FORMAT = 1;
  private static final int FIELDS_OF_THE_TIME = 7;
  private static final Pattern ENCODING = Pattern.compile("SET client_encoding = '(\\w+)'");

  private final ByteBuffer bytes;
  private final int minorVersion;
  private final int intSize;
  private final int format;

  /// @param head the first bytes, starting with [#MAGIC]
  ArchiveHeader(byte[] head) throws EOFException {
    if (head.length < 64) {
      throw new EOFException();
    }
    minorVersion = head[6];
    intSize = head[8];
    format = head[10];
    bytes = ByteBuffer.wrap(head).position(11);
  }

  /// Whether the rows are in the same file. Otherwise, it is the `toc.dat` of a directory or tar
  /// file.
  boolean isCustom() {
    return format == CUSTOM_FORMAT;
  }

  DumpContents.Header read() throws EOFException {
    String text = new String(bytes.array(), StandardCharsets.ISO_8859_1);
    try {
      // Format 1.15 has replaced the compression level with a byte for the algorithm.
      bytes.position(
          bytes.position()
              + (minorVersion >= 15 ? 1 : 1 + intSize)
              + FIELDS_OF_THE_TIME * (1 + intSize));
      String _ = string();
      return new DumpContents.Header(
          DumpContents.versionNumber(string()),
          minorVersion <= 14 ? 0 : minorVersion + 1,
          ENCODING
              .matcher(text)
              .results()
              .map(found -> found.group(1))
              .findFirst()
              .orElse(DatabaseEncodings.UTF8),
          DumpContents.Database.find(text).stream().toList());
    } catch (BufferUnderflowException | IllegalArgumentException _) {
      throw new EOFException();
    }
  }

  /// A string is a sign, a length with its least significant byte first, and the characters.
  private String string() {
    boolean isNull = bytes.get() != 0;
    int length = 0;
    for (int i = 0; i < intSize; i++) {
      length |= Byte.toUnsignedInt(bytes.get()) << (8 * i);
    }
    int start = bytes.position();
    bytes.position(start + (isNull ? 0 : length));
    return new String(
        bytes.array(), start, Math.max(0, bytes.position() - start), StandardCharsets.ISO_8859_1);
  }
}
