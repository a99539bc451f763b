package futago.spec;

import java.util.List;

/// Who learns that the cluster needs a person.
///
/// @param ways `alerts`, in their order
/// @param language of the messages: `en` or `ja`
/// @param prometheus the networks from which the exporters are asked; none where there are to be
///   none
public record AlertsSpec(List<AlertWay> ways, String language, List<String> prometheus) {
  /// Nobody does.
  public static final AlertsSpec NONE = new AlertsSpec(List.of(), "en", List.of());

  public AlertsSpec {
    ways = List.copyOf(ways);
    prometheus = List.copyOf(prometheus);
  }
}
