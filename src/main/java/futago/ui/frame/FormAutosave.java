package futago.ui.frame;

import futago.spec.ClusterSpec;
import futago.spec.InvalidSpecException;
import futago.spec.SpecReader;
import futago.text.FileErrors;
import futago.text.Message;
import futago.ui.home.DraftStore;
import futago.ui.settings.ConnectModel;
import futago.ui.theme.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import tools.jackson.databind.node.ObjectNode;

/// Saves the form as a draft on every keystroke. Never writes to the user's own files.
final class FormAutosave {

  private final ConnectModel model;
  private final DraftStore draftStore;
  private final Value<Message> status = new Value<>(Message.of("ui.connect.kept"));
  private Optional<Path> file = Optional.empty();
  private Optional<Path> draft = Optional.empty();

  /// The form's content before any edits.
  private ObjectNode unchanged;

  private boolean loading;

  FormAutosave(ConnectModel model, DraftStore draftStore) {
    this.model = model;
    this.draftStore = draftStore;
    unchanged = model.draftJson().getValue();
    model
        .draftJson()
        .addListener((_, _, _) -> {
          if (!loading) {
            saveDraft();
          }
        });
  }

  /// The status text: where the draft is saved, or why saving failed.
  ObservableValue<Message> status() {
    return status;
  }

  /// The spec file being edited, if any.
  Optional<Path> file() {
    return file;
  }

  /// Loads a draft, or a spec file with the changes from its draft.
  void load(Path path) throws InvalidSpecException {
    Optional<Path> begun = draftStore.isDraft(path) ? Optional.of(path) : draftStore.draftOf(path);
    Optional<DraftStore.DraftContent> typed = begun.flatMap(draftStore::read);
    Optional<Path> of =
        typed.isPresent() ? typed.get().source().filter(Files::exists) : Optional.of(path);
    Optional<ClusterSpec> spec =
        of.isPresent() ? Optional.of(SpecReader.read(of.get())) : Optional.empty();
    loading = true;
    spec.ifPresent(model::load);
    unchanged = model.draftJson().getValue();
    typed.ifPresent(each -> model.load(each.cluster()));
    loading = false;
    file = of;
    draft = begun;
    status.set(
        typed.isPresent() && of.isPresent()
            ? Message.of("ui.connect.kept.earlier")
            : statusMessage());
  }

  /// Returns a file that matches the form, writing one if needed. If both host addresses changed,
  /// the form describes a new cluster and replaces no file.
  Path toSpecFile(ClusterSpec spec) throws IOException {
    return file.isPresent() && unchanged.equals(model.draftJson().getValue())
        ? file.get()
        : draftStore.save(replaced(), spec);
  }

  /// The file that describes the previous version of the same cluster, if any.
  Optional<Path> replaced() {
    return file.filter(_ ->
        Stream.of("/nodes/0/address", "/nodes/1/address")
            .anyMatch(place -> unchanged.at(place).equals(model.draftJson().getValue().at(place))));
  }

  /// Records that the form's content is now saved in the given file.
  void markSavedIn(Path path) {
    file = Optional.of(path);
    unchanged = model.draftJson().getValue();
    saveDraft();
  }

  private void saveDraft() {
    try {
      ObjectNode typed = model.draftJson().getValue();
      if (!typed.equals(unchanged)) {
        draft = Optional.of(draftStore.save(draft, new DraftStore.DraftContent(file, typed)));
      } else if (draft.isPresent()) {
        Files.deleteIfExists(draft.get());
        draft = Optional.empty();
      }
      status.set(statusMessage());
    } catch (IOException e) {
      status.set(Message.of("ui.connect.kept.not", FileErrors.reason(e)));
    }
  }

  private Message statusMessage() {
    return file.filter(path -> !draftStore.contains(path))
        .map(path -> Message.of("ui.connect.kept.copy", path.getFileName().toString()))
        .orElse(Message.of("ui.connect.kept"));
  }
}
