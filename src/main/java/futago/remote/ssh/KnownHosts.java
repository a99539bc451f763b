package futago.remote.ssh;

import futago.local.PrivateFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// Reads and writes `known_hosts` files (sshd(8), "SSH_KNOWN_HOSTS FILE FORMAT"), including hashed
/// host names.
///
/// @param files the files to read; new keys are written to the first
/// @param onUnsupportedEncoding notified of each file whose encoding or line endings `ssh` itself
///   cannot read
record KnownHosts(List<Path> files, Consumer<Path> onUnsupportedEncoding) {
  /// The file size limit, enough for about 150,000 hosts.
  static final int MAX_BYTES = 16 << 20;

  private static final String HASHED = "|1|";

  KnownHosts(List<Path> files) {
    this(files, _ -> {});
  }

  /// The marker of an entry.
  enum Marker {
    /// No marker: the host's own key.
    HOST,
    /// `@cert-authority`: a CA key that signs host certificates.
    AUTHORITY,
    /// `@revoked`: a key that must never be trusted.
    REVOKED
  }

  /// An entry that matches a host.
  ///
  /// @param matchedWithoutPort whether the entry matches only without the port. Such an entry can
  ///   confirm a key, but a mismatch does not count as a changed key
  record Entry(Path file, int line, SshPublicKey key, Marker marker, boolean matchedWithoutPort) {
    private boolean isHostKey() {
      return marker == Marker.HOST;
    }

    /// Whether this is a host key that was recorded for this very port.
    boolean isOwnKey() {
      return isHostKey() && !matchedWithoutPort;
    }
  }

  /// Formats a host and port as in `known_hosts`.
  static String nameOf(String host, int port) {
    return port == 22 ? host : "[" + host + "]:" + port;
  }

  /// Returns all entries that match a host.
  ///
  /// @throws BadFileException if a file exists but cannot be read
  List<Entry> of(String host, int port) throws BadFileException {
    String plain = host.toLowerCase(Locale.ROOT);
    String name = nameOf(plain, port);
    List<Entry> found = new ArrayList<>();
    for (Path file : files) {
      SshTextFile text = SshTextFile.read(file, MAX_BYTES);
      if (!text.readableBySsh()) {
        onUnsupportedEncoding.accept(file);
      }
      for (int i = 0; i < text.lines().size(); i++) {
        String[] words = text.lines().get(i).strip().split("[ \t]+", 5);
        int at = words[0].startsWith("@") ? 1 : 0;
        if (words.length < at + 3 || words[0].startsWith("#")) {
          continue;
        }
        boolean own = matchesHost(words[at], name);
        if (own || (port != 22 && matchesHost(words[at], plain))) {
          int line = i + 1;
          Optional<Marker> mark = at == 0 ? Optional.of(Marker.HOST) : mark(words[0]);
          Optional<SshPublicKey> key = SshPublicKey.read(words[at + 1], words[at + 2]);
          mark.ifPresent(m -> key.ifPresent(k -> found.add(new Entry(file, line, k, m, !own))));
        }
      }
    }
    // Host keys for this exact port override those recorded without a port.
    if (found.stream().anyMatch(Entry::isOwnKey)) {
      found.removeIf(record -> record.isHostKey() && record.matchedWithoutPort());
    }
    return found;
  }

  private static Optional<Marker> mark(String word) {
    return switch (word) {
      case "@cert-authority" -> Optional.of(Marker.AUTHORITY);
      case "@revoked" -> Optional.of(Marker.REVOKED);
      default -> Optional.empty();
    };
  }

  private static boolean matchesHost(String hosts, String name) {
    return hosts.startsWith(HASHED)
        ? isHashOf(hosts, name)
        : HostPatterns.matchHost(Arrays.asList(hosts.split(",", -1)), name);
  }

  private static boolean isHashOf(String hashed, String name) {
    try {
      String[] parts = hashed.substring(HASHED.length()).split("\\|", -1);
      Mac mac = Mac.getInstance("HmacSHA1");
      mac.init(new SecretKeySpec(Base64.getDecoder().decode(parts[0]), "HmacSHA1"));
      byte[] hash = mac.doFinal(name.getBytes(StandardCharsets.UTF_8));
      return Arrays.equals(hash, Base64.getDecoder().decode(parts[1]));
    } catch (GeneralSecurityException | RuntimeException notARecord) {
      return false;
    }
  }

  /// Removes a host's keys from a file, after copying it. A line that also serves other hosts
  /// stays, and gets a negated pattern for this one.
  ///
  /// @return the copy
  static Path remove(Path file, String host, int port) throws IOException {
    Path real = file.toRealPath();
    Path copy = Files.createTempFile(real.getParent(), real.getFileName() + ".", ".old");
    Files.write(copy, SshTextFile.bytes(real, MAX_BYTES));
    var lines = new ArrayList<>(SshTextFile.read(real, MAX_BYTES).lines());
    String name = nameOf(host.toLowerCase(Locale.ROOT), port);
    for (Entry entry : new KnownHosts(List.of(real)).of(host, port).reversed()) {
      if (entry.isOwnKey()) {
        String[] words = lines.remove(entry.line() - 1).strip().split("[ \t]+", 2);
        if (!words[0].startsWith(HASHED) && !words[0].equalsIgnoreCase(name)) {
          lines.add(entry.line() - 1, words[0] + ",!" + name + " " + words[1]);
        }
      }
    }
    String text = String.join("\n", lines).stripTrailing();
    Files.writeString(real, text.isEmpty() ? "" : text + "\n");
    return copy;
  }

  /// Appends a key to the first file. A missing file is created with owner-only permissions.
  void add(String host, int port, SshPublicKey key) throws IOException {
    Path file = files.getFirst();
    Path directory = file.toAbsolutePath().getParent();
    if (!Files.isDirectory(directory)) {
      PrivateFiles.createDirectories(directory);
    }
    if (!Files.exists(file)) {
      PrivateFiles.create(file);
    }
    byte[] before = SshTextFile.bytes(file, MAX_BYTES);
    boolean ended = before.length == 0 || before[before.length - 1] == '\n';
    String name = nameOf(host.toLowerCase(Locale.ROOT), port);
    String line = name + " " + key.type() + " " + key.base64() + "\n";
    Files.writeString(file, (ended ? "" : "\n") + line, StandardOpenOption.APPEND);
  }
}
