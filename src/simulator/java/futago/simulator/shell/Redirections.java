package futago.simulator.shell;

import futago.simulator.machine.FileOpener;
import futago.simulator.machine.OpenFile;
import futago.simulator.machine.OpenFiles;
import futago.simulator.machine.TreeFile.Use;
import futago.simulator.shell.Command.Redirection;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Applies and undoes the redirections of one command. Changes to other descriptors in the meantime
/// are kept.
final class Redirections {
  private static final Map<String, Use> USES =
      Map.of("<", Use.READ, ">", Use.WRITE, ">>", Use.APPEND, "<>", Use.READ_AND_WRITE);

  private final Environment environment;
  private final Map<Integer, Optional<OpenFile>> before = new LinkedHashMap<>();

  Redirections(Environment environment) {
    this.environment = environment;
  }

  /// Applies the redirections in order.
  ///
  /// @throws IOException if one fails; the message is the shell's error text
  void apply(List<Redirection> redirections, Expander expander)
      throws IOException, InterruptedException {
    for (Redirection each : redirections) {
      int descriptor = each.descriptor();
      before.computeIfAbsent(
          descriptor, number -> environment.descriptors.get(number).map(OpenFile::retain));
      String word = expander.text(each.word().get());
      if (USES.containsKey(each.operator())) {
        environment.descriptors.put(descriptor, open(word, USES.get(each.operator())));
      } else if (each.operator().equals("<<")) {
        var text = new ByteArrayInputStream(word.getBytes(StandardCharsets.UTF_8));
        environment.descriptors.put(descriptor, OpenFiles.reading(text));
      } else if (word.equals("-")) {
        environment.descriptors.close(descriptor);
      } else {
        environment.descriptors.put(descriptor, duplicate(word));
      }
    }
  }

  private OpenFile open(String path, Use use) throws IOException, InterruptedException {
    try {
      if (path.isEmpty()) {
        throw new NoSuchFileException(path);
      }
      if (environment.dialect == Dialect.BASH && path.startsWith(Connecting.PLACE)) {
        return new Connecting(environment.machine).to(path);
      }
      return new FileOpener(
              environment.machine, environment.user, environment.umask, environment.descriptors)
          .open(environment.path(path), use);
    } catch (FileSystemException e) {
      throw new IOException(environment.dialect.cannotOpen(path, use == Use.READ, e), e);
    }
  }

  private OpenFile duplicate(String number) throws IOException {
    Optional<OpenFile> file =
        number.matches("\\d+")
            ? environment.descriptors.get(Integer.parseInt(number))
            : Optional.empty();
    return file.orElseThrow(() -> new IOException(number + ": Bad file descriptor")).retain();
  }

  /// Makes the redirections permanent.
  void keep() {
    before.values().forEach(file -> file.ifPresent(OpenFile::release));
    before.clear();
  }

  /// Restores the original descriptors.
  void undo() {
    environment.descriptors.flush();
    before.forEach((number, file) ->
        file.ifPresentOrElse(
            each -> environment.descriptors.put(number, each),
            () -> environment.descriptors.close(number)));
    before.clear();
  }
}
