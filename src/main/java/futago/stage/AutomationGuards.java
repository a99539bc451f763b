package futago.stage;

import futago.command.Action;
import futago.command.FileScripts;
import futago.command.Probe;
import futago.command.Run;
import futago.command.Template;
import futago.command.WriteFile;
import futago.platform.SystemAutomation;
import futago.text.Message;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Builds the steps that stop the operating system's automation from disrupting the cluster. Each
/// program that could interfere gets a drop-in configuration file, which is harmless if the program
/// is not installed.
public final class AutomationGuards {
  /// Template names by destination path.
  private static final Map<String, String> UPDATES =
      Map.of(
          "/etc/needrestart/conf.d/futago.conf", "needrestart.conf",
          "/etc/apt/apt.conf.d/60futago", "unattended-upgrades.conf");

  private static final Map<String, String> BOOTS =
      Map.of("/etc/cloud/cloud.cfg.d/99-futago.cfg", "cloud-init.cfg");

  private static final String KEEP = "/etc/systemd/network/*.network.d/futago.conf";

  private static final String CARRIER = "/etc/NetworkManager/conf.d/futago.conf";

  private static final Probe UNPROTECTED_NETWORKS =
      Probe.text(
          "networks-that-forget",
          "(?s).*",
          Template.render("scripts/unprotected-networks.sh", Map.of()));

  private AutomationGuards() {}

  /// Whether the platform has any automation that could interfere.
  public static boolean isNeeded(PlanInput input) {
    return input.platform().systemAutomation() != SystemAutomation.QUIET;
  }

  /// Returns the step that shields the cluster from unattended upgrades and the service restarts
  /// after them.
  public static StepBuilder duringUpdates(PlanInput input) {
    return files("install.unattended", UPDATES, input);
  }

  /// Returns the step that stops cloud-init from rewriting host names at boot.
  public static StepBuilder atBoot(PlanInput input) {
    return files("ossettings.cloud-init", BOOTS, input);
  }

  /// Returns the step that stops the network service from removing addresses.
  ///
  /// Whenever systemd-networkd starts, as after an upgrade or `netplan apply`, it removes addresses
  /// that are not in its configuration, such as the virtual IP. On carrier loss (a pulled cable or
  /// a switch reboot), it removes the node's own address immediately, and NetworkManager does so
  /// after 4 s. DRBD 8.4 then drops its connection permanently.
  public static StepBuilder keepAddresses(PlanInput input) {
    return StepBuilder.of("ossettings.keep-addresses")
        .plannedIf(isNeeded(input))
        .probing(UNPROTECTED_NETWORKS)
        .missingIfOutput(UNPROTECTED_NETWORKS, "stage.missing.keep-addresses")
        .runs(
            Run.script(input.configuration("keep-addresses.sh", Map.of()))
                .withBrief(
                    Message.of("stage.brief.keep-addresses"),
                    "printf 'KeepConfiguration=static\\nIgnoreCarrierLoss=yes\\n' >> " + KEEP,
                    "networkctl reload",
                    "printf '[device-futago]\\nmatch-device=*\\nignore-carrier=yes\\n' > "
                        + CARRIER,
                    "systemctl reload NetworkManager"));
  }

  /// Returns the actions that undo all of these steps.
  public static List<Action> undo() {
    return Stream.concat(
            Stream.of(removeNetworkDropIns()),
            Stream.of(UPDATES, BOOTS)
                .flatMap(files -> files.keySet().stream())
                .sorted()
                .<Action>map(FileScripts::restore))
        .toList();
  }

  /// Removes the drop-in files for systemd-networkd and NetworkManager.
  private static Run removeNetworkDropIns() {
    return Run.script(
        """
        for file in %s; do
          [ ! -e "$file" ] || { rm -f "$file" && rmdir --ignore-fail-on-non-empty "${file%%/*}"; }
        done
        rm -f %s
        """
            .formatted(KEEP, CARRIER));
  }

  private static StepBuilder files(String id, Map<String, String> files, PlanInput input) {
    return StepBuilder.of(id)
        .plannedIf(input.platform().systemAutomation() == SystemAutomation.BUSY)
        .runs(
            files.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .<Action>map(file ->
                    WriteFile.text(file.getKey(), input.configuration(file.getValue(), Map.of())))
                .toList());
  }
}
