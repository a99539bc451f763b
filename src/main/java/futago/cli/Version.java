package futago.cli;

import futago.local.FutagoVersion;
import picocli.CommandLine.IVersionProvider;

/// Provides the output of `--version`.
final class Version implements IVersionProvider {
  @Override
  public String[] getVersion() {
    return new String[] {FutagoVersion.text(), "Java " + Runtime.version()};
  }
}
