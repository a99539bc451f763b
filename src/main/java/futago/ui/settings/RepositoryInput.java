package futago.ui.settings;

import futago.spec.BackupRepository;
import futago.spec.OffsiteLocation;
import futago.text.AsciiNormalizer;
import futago.ui.theme.Value;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;

/// The parts of a backup repository's location. Editing a part rewrites the location, and editing
/// or pasting the location fills in the parts.
final class RepositoryInput {
  private final StringProperty location;
  private final Value<BackupRepository.Kind> kind;
  private final StringProperty server = new SimpleStringProperty("");
  private final StringProperty user = new SimpleStringProperty("");
  private final StringProperty path = new SimpleStringProperty("");
  private boolean updating;

  /// Has no field of its own, but outlasts the editing of the others.
  private Optional<String> region = Optional.empty();

  RepositoryInput(StringProperty location, BackupRepository.Kind preselected) {
    this.kind = new Value<>(preselected);
    this.location = location;
    location.subscribe(_ -> exclusively(this::split));
    Stream.<ObservableValue<?>>of(kind, server, user, path)
        .forEach(part -> part.addListener((_, _, _) -> exclusively(this::join)));
  }

  Value<BackupRepository.Kind> kind() {
    return kind;
  }

  /// The host, optionally with a port.
  StringProperty server() {
    return server;
  }

  /// The SSH user or the S3 access key ID.
  StringProperty user() {
    return user;
  }

  /// The directory, or the bucket.
  StringProperty path() {
    return path;
  }

  private void exclusively(Runnable update) {
    if (!updating) {
      updating = true;
      update.run();
      updating = false;
    }
  }

  private void split() {
    Optional<OffsiteLocation> whole = OffsiteLocation.parse(AsciiNormalizer.text(location.get()));
    region = whole.flatMap(OffsiteLocation::region);
    Optional<BackupRepository> parsed = whole.flatMap(OffsiteLocation::server);
    parsed.map(BackupRepository::kind).ifPresent(kind::set);
    boolean s3 = kind.get() == BackupRepository.Kind.S3;
    server.set(
        parsed
            .map(each ->
                each.bracketedHost()
                    + (List.of(0, s3 ? 443 : 22).contains(each.port()) ? "" : ":" + each.port()))
            .orElse(""));
    user.set(parsed.map(BackupRepository::user).orElse(""));
    path.set(parsed.map(each -> s3 ? each.path().substring(1) : each.path()).orElse(""));
  }

  private void join() {
    // Providers show an S3 endpoint as a URL.
    String host =
        AsciiNormalizer.text(server.get()).replaceFirst("(?i)^https://", "").replaceFirst("/$", "");
    String directory = AsciiNormalizer.text(path.get());
    String scheme =
        switch (kind.get()) {
          case SHARE -> "";
          case SFTP -> "sftp";
          case S3 -> "s3";
          case HOST -> "pgbackrest";
        };
    if (scheme.isEmpty() || (host + user.get() + directory).isBlank()) {
      location.set(directory);
    } else {
      location.set(
          "%s://%s@%s/%s%s"
              .formatted(
                  scheme,
                  AsciiNormalizer.text(user.get()),
                  host,
                  directory.replaceFirst("^/", ""),
                  region.filter(_ -> scheme.equals("s3")).map("?region="::concat).orElse("")));
    }
  }
}
