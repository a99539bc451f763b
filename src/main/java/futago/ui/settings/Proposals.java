package futago.ui.settings;

import futago.operation.build.HostReport;
import futago.spec.FailureTimeouts;
import futago.spec.VirtualIp;
import futago.text.AsciiNormalizer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Fills in what follows from the hosts' inspection or from other fields. A proposal replaces only
/// a default or an earlier proposal, and never what the user has typed or loaded.
final class Proposals {
  private final ConnectModel model;
  private final Map<FormField, String> proposed = new HashMap<>();

  /// The fields that the user has edited, even if they are empty again.
  private final Set<FormField> decided = new HashSet<>();

  Proposals(ConnectModel model) {
    this.model = model;
  }

  /// Starts over after the form has been loaded. In a saved cluster, even an empty field is a
  /// decision.
  void reset(boolean isSavedCluster) {
    proposed.clear();
    decided.clear();
    if (isSavedCluster) {
      decided.addAll(FormField.ALL);
      // It is proposed only for hosts without a cluster.
      decided.remove(FormField.PAUSE);
    }
  }

  /// Follows a change of a field.
  void edited(FormField field) {
    String value = model.text(field).get();
    if (!value.equals(proposed.get(field))) {
      decided.add(field);
    }
    if (field.equals(FormField.ADDRESS)) {
      proposePrefix();
    } else if (field.equals(AlertFields.MAIL)) {
      proposeMailServer(value);
    } else if (field.equals(FormField.nodeDisk(0)) || field.equals(FormField.nodeDisk(1))) {
      proposeVolumeSizes();
    }
    for (int host = 0; host <= ConnectModel.WITNESS; host++) {
      followLogin(field, FormField.login(host), value);
    }
  }

  /// All machines usually have the first one's login.
  private void followLogin(FormField edited, FormField.Login login, String value) {
    FormField.Login first = FormField.login(0);
    if (edited.equals(login.user())) {
      propose(login.sudo(), Boolean.toString(!value.isBlank() && !value.strip().equals("root")));
    } else if (edited.equals(first.user())) {
      propose(login.user(), value);
    } else if (edited.equals(first.port())) {
      propose(login.port(), value);
    } else if (edited.equals(first.identity())) {
      propose(login.identity(), value);
    }
  }

  private void proposeMailServer(String recipient) {
    Matcher domain =
        Pattern.compile("@([A-Za-z0-9-]+(\\.[A-Za-z0-9-]+)+)")
            .matcher(AsciiNormalizer.text(recipient));
    propose(AlertFields.BY, domain.find() ? "smtp://smtp." + domain.group(1) + ":587" : "");
  }

  /// Follows the inspection of a node.
  void inspected(int node, HostReport report) {
    String address = AsciiNormalizer.text(model.text(FormField.nodeAddress(node)).get());
    propose(
        FormField.nodeName(node),
        report.hostName().replaceFirst("\\..*", "").toLowerCase(Locale.ROOT));
    propose(
        FormField.nodeInterface(node),
        report.interfaces().stream()
            .filter(each -> each.address().equalsIgnoreCase(address))
            .map(HostReport.Interface::name)
            .findFirst()
            .orElse(""));
    propose(FormField.nodeDisk(node), new DiskProposal(model, node).path());
    proposeVolumeSizes();
    report
        .platform()
        .ifPresent(platform -> propose(FormField.VERSION, platform.distributionPostgresql()));
    proposePrefix();
    if (report.virtual()
        && !report.hasPacemaker()
        && report.platform().filter(each -> each.name().hasCorosync()).isPresent()) {
      propose(FormField.PAUSE, Integer.toString(FailureTimeouts.VIRTUAL_MACHINES.pauseSeconds()));
    }
  }

  private void proposeVolumeSizes() {
    for (int node = 0; node < 2; node++) {
      propose(FormField.volumeSize(node), new DiskProposal(model, node).sizeGiB());
    }
  }

  private void proposePrefix() {
    var virtualIp = new VirtualIp(AsciiNormalizer.text(model.text(FormField.ADDRESS).get()), 0);
    propose(
        FormField.PREFIX,
        model.report(0).stream()
            .flatMap(report -> report.interfaces().stream())
            .filter(each -> virtualIp.isInSubnetOf(each.address(), each.prefix()))
            .map(each -> Integer.toString(each.prefix()))
            .findFirst()
            .orElse(""));
  }

  private void propose(FormField field, String value) {
    String current = model.text(field).get();
    if (!decided.contains(field)
        && (current.isEmpty() || current.equals(proposed.getOrDefault(field, field.preset())))) {
      proposed.put(field, value);
      model.text(field).set(value);
    }
  }
}
