package futago.ui.settings;

import futago.operation.build.HostReport;
import futago.spec.VirtualIp;
import futago.text.AsciiNormalizer;
import futago.text.Message;
import futago.ui.theme.Value;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;

/// Checks that the virtual IP is in a subnet of each tested host. The connection test sees neither
/// secondary addresses nor on-link routes, so the user can overrule this check.
final class SubnetCheck {
  private final Value<Boolean> failed = new Value<>(false);
  private final BooleanProperty overruled = new SimpleBooleanProperty();

  /// Whether the last check found a host outside the subnet, even if the user overruled it.
  ObservableValue<Boolean> failed() {
    return failed;
  }

  BooleanProperty overruled() {
    return overruled;
  }

  /// Returns a message for each tested host outside the subnet, unless the check is overruled.
  List<Message> check(String typed, Stream<NodeCheck> hosts) {
    var virtualIp = new VirtualIp(AsciiNormalizer.text(typed), 0);
    List<Message> messages =
        hosts
            .flatMap(host ->
                host instanceof NodeCheck.Found(HostReport report)
                    ? Stream.of(report)
                    : Stream.empty())
            .filter(report -> isOutside(virtualIp, report.interfaces()))
            .map(report -> describe(virtualIp, report))
            .toList();
    failed.set(!messages.isEmpty());
    return overruled.get() ? List.of() : messages;
  }

  private static boolean isOutside(VirtualIp virtualIp, List<HostReport.Interface> interfaces) {
    return !interfaces.isEmpty()
        && interfaces.stream().noneMatch(it -> virtualIp.isInSubnetOf(it.address(), it.prefix()));
  }

  private static Message describe(VirtualIp virtualIp, HostReport report) {
    return Message.of(
        "ui.connect.virtual-ip.nowhere",
        virtualIp.address(),
        report.node(),
        report.interfaces().stream()
            .map(it -> it.name() + " " + it.address() + "/" + it.prefix())
            .collect(Collectors.joining(", ")));
  }
}
