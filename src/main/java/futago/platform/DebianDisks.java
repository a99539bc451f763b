package futago.platform;

import futago.command.Action;
import futago.command.FileScripts;
import futago.command.Run;
import futago.command.Template;
import futago.command.WriteFile;
import java.util.List;
import java.util.Map;

/// Disk commands for current util-linux: lsblk(8), wipefs(8) and losetup(8). A systemd unit sets up
/// the loop device (the slides use `rc.local`).
final class DebianDisks implements Disks {
  private static final String UNIT = "/etc/systemd/system/futago-loop.service";

  @Override
  public Run show(String device) {
    return Run.asRoot("lsblk", "-o", "NAME,SIZE,TYPE,FSTYPE,MOUNTPOINT", device);
  }

  @Override
  public String backingFile(String loop) {
    return "[ ! -b %1$s ] || losetup -n -O BACK-FILE %1$s".formatted(loop);
  }

  @Override
  public String users() {
    // The first row is the device itself, and every row starts with a name.
    return Template.render("scripts/disk-users.sh", Map.of());
  }

  @Override
  public String signatures() {
    return """
    seen=$(wipefs --no-act --noheadings --output TYPE,LABEL,UUID "$device") || exit 2
    case $seen in '' | [A-Za-z]*) set -f; echo $seen ;; *) exit 2 ;; esac
    """;
  }

  @Override
  public List<Action> attach(String image, String loop) {
    return List.of(
        WriteFile.text(
            UNIT,
            Template.render(
                "debian-corosync/futago-loop.service", Map.of("image", image, "loop", loop))),
        Run.asRoot("systemctl", "enable", "futago-loop.service"),
        Run.asRoot("systemctl", "start", "futago-loop.service"));
  }

  @Override
  public List<Action> detach(String image, String loop) {
    return List.of(
        Run.script(
            "! systemctl cat futago-loop.service >/dev/null 2>&1 || systemctl disable --now"
                + " futago-loop.service"),
        FileScripts.restore(UNIT),
        Services.RELOAD_UNITS);
  }

  @Override
  public Run wipe(String device) {
    // --backup saves each wiped signature in /root, so that it can be restored with dd.
    return Run.asRoot("wipefs", "--all", "--backup", device);
  }
}
