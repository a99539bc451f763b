package futago.report.bundle;

import futago.spec.AlertChannel;
import futago.spec.ClusterSpec;
import futago.spec.SpecFields;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// The fields of `cluster.json`. A field that is not listed here is shown without its value.
final class SpecSummary {
  private static final Pattern PUBLIC_FIELD =
      Pattern.compile(
          """
          name | (drbd|failover|virtualIp)\\..* | witness\\.address | backup\\.(at|keepDays)
          | nodes\\[\\d]\\.(name|disk|(replication\\.)?(address|interface)|fencing\\.agent)
          | postgresql\\.(version|port|clients|superuser|tls|encoding|locales?|extensions)
          """,
          Pattern.COMMENTS);

  /// A custom setting, whose name has a dot, can hold an application's secret.
  private static final Pattern PUBLIC_SETTING =
      Pattern.compile(
          "postgresql\\.settings\\.\\w+=(on|off|true|false|-?[\\d.]+ ?([kMGT]?B|ms|s|min|h|d)?)");

  private SpecSummary() {}

  static List<String> of(ClusterSpec spec) {
    var lines = new ArrayList<String>();
    SpecFields.of(spec)
        .forEach((path, value) -> lines.add(path + " = " + shown(spec, path, value)));
    return lines;
  }

  private static String shown(ClusterSpec spec, String path, String value) {
    if (PUBLIC_FIELD.matcher(path).matches()
        || PUBLIC_SETTING.matcher(path + "=" + value).matches()) {
      return value;
    }
    return switch (path) {
      case "alerts" ->
          spec.alerts().channels().stream().map(AlertChannel::kind).toList().toString();
      case "backup.to" -> value.replaceFirst("(/+).*", "$1" + Anonymizer.OMITTED);
      default -> Anonymizer.OMITTED;
    };
  }
}
