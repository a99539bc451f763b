package futago.ui.operations;

import futago.text.Message;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Value;
import futago.ui.theme.Widgets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/// Offers to install the user's SSH key on both nodes, and shows the result.
public final class KeyOffer extends VBox {
  private boolean installing;

  /// Installs the key and tests it. Blocks.
  public interface Installer {
    /// Returns what failed; empty if a login without a password works
    List<Message> install() throws InterruptedException;
  }

  /// @param key the private key file
  /// @param fxExecutor schedules a task on the JavaFX thread
  public KeyOffer(Path key, Installer installer, Language language, Executor fxExecutor) {
    super(6);
    var text =
        new Value<>(
            List.of(
                Message.of(
                    Files.exists(key) ? "ui.key.offer" : "ui.key.offer-new", key.toString())));
    Button install =
        Widgets.button(
            Icon.LOCK.of(16), language.bind("ui.key.install"), () -> {}, "#install-key", "small");
    Label message =
        Widgets.wrappingLabel(
            language.bindText(
                () -> text.get().stream().map(language::format).collect(Collectors.joining("\n")),
                text),
            "#key-offer",
            "remedy");
    Consumer<List<Message>> finished =
        problems -> {
          installing = false;
          text.set(problems.isEmpty() ? List.of(Message.of("ui.key.installed")) : problems);
          Widgets.toggleStyle(message, "check-bad", !problems.isEmpty());
          Widgets.toggleStyle(install, "unavailable", false);
          if (problems.isEmpty() && install.isFocused()) {
            message.requestFocus();
          }
          Widgets.setShown(install, !problems.isEmpty());
        };
    // Disabling the button would move the focus elsewhere.
    install.setOnAction(_ -> {
      if (!installing) {
        installing = true;
        Widgets.toggleStyle(install, "unavailable", true);
        Thread.startVirtualThread(
            () -> run(installer, problems -> fxExecutor.execute(() -> finished.accept(problems))));
      }
    });
    Widgets.setChildren(this, message, install);
  }

  private static void run(Installer installer, Consumer<List<Message>> finished) {
    try {
      finished.accept(installer.install());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
