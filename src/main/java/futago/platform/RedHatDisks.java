package futago.platform;

import futago.command.Action;
import futago.command.EditFile;
import futago.command.FileScripts;
import futago.command.OnlyIf;
import futago.command.Run;
import futago.text.Message;
import java.util.List;

/// Disk commands for RHEL and CentOS up to 6: blkid(8), the old losetup(8) and `/proc`. `rc.local`
/// sets up the loop device, as on the slides.
final class RedHatDisks implements Disks {
  private static final String AT_BOOT = "/etc/rc.local";
  private static final String BLOCK = "loop";

  /// Accepts exit status 2, which blkid returns if it finds no signature.
  @Override
  public Run show(String device) {
    return Run.asRoot("blkid", "-p", device).alsoSucceedingWith(2);
  }

  @Override
  public String backingFile(String loop) {
    // Example output: /dev/loop0: [fd00]:1234 (/srv/images/pgsql-data.img)
    return "seen=$(losetup "
        + loop
        + " 2>/dev/null); case $?:$seen in 0:*'('*')'*) seen=${seen#*(}; echo \"${seen%%)*}\" ;;"
        + " 1:*) ;; *) exit 2 ;; esac";
  }

  @Override
  public String users() {
    return """
    mounts= parts=
    while read -r name mount rest; do [ "$name" != "$device" ] || mounts="$mounts$mount "; done </proc/mounts
    while read -r major minor blocks name; do case $name in "${device##*/}"?*) parts="$parts$name " ;; esac; done </proc/partitions
    if [ -n "$mounts" ]; then echo "mounted at $mounts"
    elif [ -n "$parts" ]; then echo "has partitions: $parts"; fi
    """;
  }

  @Override
  public String signatures() {
    // blkid exits with 2 if it finds no signature, and with 8 if it finds more than one.
    return """
    seen=$(blkid -p -o value -s TYPE -s PTTYPE -s UUID "$device")
    case $?:$seen in 0:?*) set -f; echo $seen ;; 2:) ;; 8:*) echo "more than one kind of data" ;; *) exit 2 ;; esac
    """;
  }

  @Override
  public List<Action> attach(String image, String loop) {
    String line = "losetup " + loop + " " + image;
    return List.of(
        new OnlyIf(
            Message.of("platform.disks.loop-free", loop),
            Run.script(
                "losetup \"$1\" >/dev/null; case $? in 0) exit 1 ;; 1) ;; *) exit 2 ;; esac", loop),
            List.of(Run.asRoot("losetup", loop, image))),
        // Insert before any `exit`, or the command would never run.
        new EditFile(AT_BOOT, List.of(new EditFile.Block(BLOCK, line, "^exit")), false));
  }

  @Override
  public List<Action> detach(String image, String loop) {
    return List.of(
        FileScripts.removeBlock(AT_BOOT, BLOCK),
        new OnlyIf(
            Message.of("platform.disks.loop-used", loop, image),
            Run.script(
                """
                seen=$(losetup "$1")
                case $?:$seen in 0:*"($2)"*) ;; 0:* | 1:*) exit 1 ;; *) exit 2 ;; esac
                """,
                loop,
                image),
            List.of(Run.asRoot("losetup", "-d", loop))));
  }

  @Override
  public Run wipe(String device) {
    return Run.script(
        """
        kept=/root/futago-$(basename "$1")-$(date -u +%Y%m%dT%H%M%SZ).img
        (umask 077 && dd if="$1" of="$kept" bs=1M count=4) && wipefs -a "$1"
        """,
        device);
  }
}
