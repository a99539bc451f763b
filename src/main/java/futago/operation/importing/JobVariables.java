package futago.operation.importing;

import futago.command.Content;
import futago.command.Secret;
import futago.command.Shell;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

/// The details for the node's program, as the shell assignments that `read_job` evaluates. They are
/// sent on standard input, because some are secrets.
final class JobVariables {
  private final StringBuilder text = new StringBuilder();
  private final StringBuilder shown = new StringBuilder();
  private boolean hasSecrets;

  JobVariables set(String name, Object value) {
    return append(name, Shell.quote(value.toString()), false);
  }

  JobVariables list(String name, List<String> values) {
    return append(name, array(values), false);
  }

  JobVariables secret(String name, Secret value) {
    return append(name, Shell.quote(new String(value.reveal(), StandardCharsets.UTF_8)), true);
  }

  JobVariables secretList(String name, List<String> values) {
    return append(name, array(values), !values.isEmpty());
  }

  private static String array(List<String> values) {
    return values.stream().map(Shell::quote).collect(Collectors.joining(" ", "(", ")"));
  }

  private JobVariables append(String name, String quoted, boolean isSecret) {
    text.append(name).append('=').append(quoted).append('\n');
    shown.append(name).append('=').append(isSecret ? Secret.MASK : quoted).append('\n');
    hasSecrets |= isSecret;
    return this;
  }

  /// Returns the assignments, preceded by a text. The braces make a truncated transfer a syntax
  /// error.
  Content after(String prefix) {
    String form = prefix.replace("%", "%%") + "{ :\n%s}\n";
    return hasSecrets
        ? new Content.Confidential(Secret.of(form.formatted(text)), form.formatted(shown))
        : new Content.Text(form.formatted(text));
  }

  Content content() {
    return after("");
  }
}
