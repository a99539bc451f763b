package futago.ui.settings;

import futago.command.Secret;
import futago.operation.build.ShareMount;
import futago.spec.ClusterSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/// What the backup section of the form needs from outside the form.
public interface BackupAssistant {
  /// An SSH key for the repository.
  ///
  /// @param publicKey the line to add to `authorized_keys` on the server
  record Key(Path file, String publicKey) {}

  /// Creates the cluster's key, or returns the one that was created earlier.
  Key createKey(String cluster) throws IOException;

  /// Prompts for an existing private key; empty if the user cancels.
  Optional<Path> chooseKey();

  /// Tests the repository from both hosts in the background.
  ///
  /// @param done receives the result on the JavaFX thread
  void test(ClusterSpec spec, Consumer<TestResult> done);

  /// Mounts a share on both hosts in the background.
  ///
  /// @param credentials the SMB login
  /// @param done receives the result on the JavaFX thread
  void mount(ClusterSpec spec, ShareMount share, Secret credentials, Consumer<TestResult> done);
}
