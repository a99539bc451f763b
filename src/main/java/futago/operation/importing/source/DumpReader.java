package futago.operation.importing.source;

import futago.operation.importing.source.DumpContents.Format;
import futago.text.Message;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/// Recognizes a dump by its content.
final class DumpReader {
  private static final int HEAD_BYTES = 1 << 20;
  private static final int BUFFER_BYTES = 1 << 16;
  private static final int TAR_BLOCK = 512;
  private static final String TABLE_OF_CONTENTS = "toc.dat";

  /// The first bytes of zip, xz, bzip2, zstd, lz4 and 7-Zip files.
  private static final Pattern OTHER_COMPRESSION =
      Pattern.compile(
          "PK\\x03\\x04|\\xFD7zXZ|BZh\\d|\\x28\\xB5\\x2F\\xFD|\\x04\\x22\\x4D\\x18|7z\\xBC\\xAF");

  private final DumpFile dump;
  private final MessageDigest digest;

  DumpReader(DumpFile dump) {
    this.dump = dump;
    try {
      this.digest = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-256", e);
    }
  }

  DumpContents read() throws IOException, UnusableDumpException {
    Path path = dump.path();
    if (Files.isDirectory(path)) {
      return directory(path);
    }
    if (!Files.isRegularFile(path)) {
      throw unusable("import.file.unknown");
    }
    byte[] head = headOf(path);
    String start = new String(head, StandardCharsets.ISO_8859_1);
    if (start.startsWith(ArchiveHeader.MAGIC)) {
      var header = new ArchiveHeader(head);
      return header.isCustom() ? archive(Format.CUSTOM, header) : directory(path.getParent());
    }
    if (start.startsWith(TABLE_OF_CONTENTS + "\0")
        && start.startsWith(ArchiveHeader.MAGIC, TAR_BLOCK)) {
      return archive(
          Format.TAR, new ArchiveHeader(Arrays.copyOfRange(head, TAR_BLOCK, head.length)));
    }
    if (OTHER_COMPRESSION.matcher(start).lookingAt() || start.startsWith("ustar", 257)) {
      throw unusable("import.file.packed");
    }
    return sql(head, unicodeEncoding(start));
  }

  /// `pg_dump` writes neither a byte order mark nor UTF-16.
  private static Optional<Charset> unicodeEncoding(String start) {
    if (start.startsWith("\u00FF\u00FE") || start.startsWith("-\0-\0")) {
      return Optional.of(StandardCharsets.UTF_16LE);
    }
    if (start.startsWith("\u00FE\u00FF") || start.startsWith("\0-\0-")) {
      return Optional.of(StandardCharsets.UTF_16BE);
    }
    return Optional.of(StandardCharsets.UTF_8).filter(_ -> start.startsWith("\u00EF\u00BB\u00BF"));
  }

  private DumpContents sql(byte[] head, Optional<Charset> unicode)
      throws IOException, UnusableDumpException {
    Charset charset = unicode.orElse(StandardCharsets.ISO_8859_1);
    String start = new String(head, charset);
    if (start.startsWith(ArchiveHeader.MAGIC, 1) || start.startsWith(TABLE_OF_CONTENTS, 1)) {
      throw unusable("import.file.redirected");
    }
    if (start.indexOf('\0') >= 0) {
      throw unusable("import.file.unknown");
    }
    var scanner = new SqlDumpScanner(dump.label(), unicode.map(Charset::name));
    try (var text =
        new InputStreamReader(new DigestInputStream(open(dump.path()), digest), charset)) {
      scanner.scan(text);
    }
    Format format = charset.name().startsWith("UTF-16") ? Format.UTF_16 : Format.PLAIN;
    return contents(format, Map.of("dump", dump.path()), scanner.header(), scanner.text());
  }

  private DumpContents archive(Format format, ArchiveHeader header) throws IOException {
    try (InputStream in = new DigestInputStream(open(dump.path()), digest)) {
      in.transferTo(OutputStream.nullOutputStream());
    }
    return contents(format, Map.of("dump", dump.path()), header.read(), DumpContents.Text.ARCHIVE);
  }

  /// The table of contents has the time of the dump, so it identifies the other files too.
  private DumpContents directory(Path directory) throws IOException, UnusableDumpException {
    Path contents = directory.resolve(TABLE_OF_CONTENTS);
    if (!Files.isRegularFile(contents)) {
      throw unusable("import.file.unknown");
    }
    byte[] head = headOf(contents);
    if (!new String(head, StandardCharsets.ISO_8859_1).startsWith(ArchiveHeader.MAGIC)) {
      throw unusable("import.file.unknown");
    }
    digest.update(head);
    var files = new TreeMap<String, Path>();
    try (Stream<Path> all = Files.list(directory)) {
      all.filter(file -> file.getFileName().toString().matches("\\w+\\.(dat|toc)(\\.\\w+)?"))
          .forEach(file -> files.put(file.getFileName().toString(), file));
    }
    return contents(
        Format.DIRECTORY, files, new ArchiveHeader(head).read(), DumpContents.Text.ARCHIVE);
  }

  private DumpContents contents(
      Format format, Map<String, Path> files, DumpContents.Header header, DumpContents.Text text)
      throws IOException {
    long bytes = 0;
    for (Path file : files.values()) {
      bytes += Files.size(file);
    }
    return new DumpContents(
        format, files, bytes, HexFormat.of().formatHex(digest.digest()) + bytes, header, text);
  }

  private static byte[] headOf(Path file) throws IOException {
    try (InputStream in = open(file)) {
      return in.readNBytes(HEAD_BYTES);
    }
  }

  /// Opens a file, and decompresses it if it is in the gzip format.
  private static InputStream open(Path file) throws IOException {
    var in = new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES);
    try {
      in.mark(2);
      boolean isGzip = (in.read() | in.read() << 8) == GZIPInputStream.GZIP_MAGIC;
      in.reset();
      return isGzip ? new GZIPInputStream(in, BUFFER_BYTES) : in;
    } catch (IOException e) {
      in.close();
      throw e;
    }
  }

  private UnusableDumpException unusable(String key) {
    return new UnusableDumpException(Message.of(key, dump.label()));
  }
}
