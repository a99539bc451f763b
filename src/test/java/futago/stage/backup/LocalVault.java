package futago.stage.backup;

import futago.command.Template;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/// Installs the witness's [Vault] program for the repository `nas` in a test directory.
final class LocalVault {
  static final String PROGRAM = "bash vault/" + Vault.MAIN;

  private LocalVault() {}

  /// @param account the user that stands for the nodes
  static void install(Path home, String cluster, int keepDays, String account) throws IOException {
    Map<String, Object> values =
        Vault.settings(cluster, keepDays, account, home + "/nas", home + "/vault/work");
    Path directory = Files.createDirectories(home.resolve("vault"));
    for (String part : Vault.PARTS) {
      Files.writeString(directory.resolve(part), Template.render("vault/" + part, values));
    }
  }
}
