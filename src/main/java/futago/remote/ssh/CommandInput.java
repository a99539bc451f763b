package futago.remote.ssh;

import futago.command.Content;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/// The standard input of a remote command. A local file is streamed, because it can be far larger
/// than the memory.
final class CommandInput {
  private final byte[] head;
  private final Optional<Path> file;

  /// @param head the first bytes, which can contain secrets
  /// @param file the file that follows them
  CommandInput(byte[] head, Optional<Path> file) {
    this.head = head;
    this.file = file;
  }

  static CommandInput of(Content content, Privilege privilege) {
    return content instanceof Content.LocalFile(Path file)
        ? new CommandInput(privilege.input(new byte[0]), Optional.of(file))
        : new CommandInput(privilege.input(content.bytes()), Optional.empty());
  }

  InputStream open() throws IOException {
    var first = new ByteArrayInputStream(head);
    return file.isPresent()
        ? new SequenceInputStream(first, Files.newInputStream(file.get()))
        : first;
  }

  /// Overwrites the secrets.
  void wipe() {
    Arrays.fill(head, (byte) 0);
  }
}
