package futago.stage;

import futago.platform.ConfigurationTool;
import futago.platform.Platform;
import java.util.Set;

/// How a platform's configuration tool treats a required fence agent option that has a former name,
/// such as `username`, formerly `login`.
public enum RenamedOptions {
  /// crmsh 4 does not require the option.
  NOT_REQUIRED,
  /// pcs requires the option by either name.
  EITHER_NAME,
  /// crmsh 5 requires the option by its current name.
  CURRENT_NAME;

  private static final Set<String> RELEASES_WITH_CRMSH_4 = Set.of("bookworm", "jammy", "noble");

  /// Returns the behavior of the platform's tool.
  public static RenamedOptions of(Platform platform) {
    if (platform.shell().tool() == ConfigurationTool.PCS) {
      return EITHER_NAME;
    }
    return RELEASES_WITH_CRMSH_4.contains(platform.codename()) ? NOT_REQUIRED : CURRENT_NAME;
  }
}
