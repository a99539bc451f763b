package futago.manual;

import futago.command.Template;
import futago.local.Folders;
import futago.local.PrivateFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;

/// Puts the manual where a browser can open it.
public record Manual(Folders folders, Locale locale) {
  /// Writes the manual, and returns the URL of a section.
  public String location(ManualSection section) throws IOException {
    return write().toUri() + "#" + section.id();
  }

  /// Writes the manual, and returns a file that leads a browser to a section. Desktops drop the
  /// fragment of a URL when they open a file.
  public Path entrance(ManualSection section) throws IOException {
    Path manual = write();
    Path entrance = manual.resolveSibling("open.html");
    String target = manual.getFileName() + "#" + section.id();
    PrivateFiles.replace(
        entrance, Template.render("manual/open.html", Map.of("target", target)), false);
    return entrance;
  }

  private Path write() throws IOException {
    Locale language = locale.getLanguage().equals("ja") ? Locale.JAPANESE : Locale.ENGLISH;
    Path directory = folders.cache().resolve("manual");
    PrivateFiles.createDirectories(directory);
    Path file = directory.resolve("futago-" + language.getLanguage() + ".html");
    PrivateFiles.replace(file, ManualHtml.document(language), false);
    return file;
  }
}
