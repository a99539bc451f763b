package futago.platform;

import futago.command.Action;
import futago.command.OnlyIf;
import futago.command.Probe;
import futago.command.Run;
import futago.text.Message;
import java.util.List;

/// Debian's package manager, apt-get(8). It never prompts (`DEBIAN_FRONTEND`, existing conffiles
/// are kept) and waits for held locks. Recommended packages are skipped so that the installed set
/// is predictable.
///
/// @param environment additional environment variables, each preceded by a space
record Apt(String environment) implements PackageManager {
  /// Fails while a dpkg or apt lock is held (fcntl(2), see proc_locks(5)), and prints the holder.
  private static final String LOCK_HOLDER =
      """
      for lock in /var/lib/dpkg/lock-frontend /var/lib/dpkg/lock /var/lib/apt/lists/lock; do
        inode=$(stat -c %i "$lock" 2>/dev/null) || continue
        pid=$(sed -n "s/^[0-9]*: POSIX .* \\([0-9]*\\) [^ ]*:$inode .*/\\1/p" /proc/locks | head -n 1)
        if [ -n "$pid" ]; then
          echo "$lock is held by process $pid ($(cat "/proc/$pid/comm"))"
          exit 1
        fi
      done\
      """;

  /// Waits for the locks first, because apt's own timeout covers only the dpkg lock, not the lock
  /// on the package lists.
  @Override
  public List<Action> refresh() {
    return List.of(
        PackageManager.waitForLock(
            Run.script(LOCK_HOLDER)
                .withBrief(
                    Message.of("platform.brief.lock-holder"),
                    "fuser -v /var/lib/dpkg/lock-frontend")),
        apt("apt-get -q -o DPkg::Lock::Timeout=600 -o APT::Update::Error-Mode=any update"));
  }

  @Override
  public List<Action> install(List<String> packages) {
    return List.of(finishInterruptedInstallation(), installCommand("", packages));
  }

  /// Installed packages keep their versions, because nothing would restart their services.
  @Override
  public List<Action> installStopped(List<String> packages) {
    var offline = new Apt(environment + " " + Systemd.OFFLINE);
    return List.of(
        finishInterruptedInstallation(),
        offline.installCommand(" -o APT::Get::Upgrade=false", packages));
  }

  private Action finishInterruptedInstallation() {
    return new OnlyIf(
        Message.of("platform.apt.interrupted"),
        Run.script("broken=$(dpkg --audit) || exit 2; [ -n \"$broken\" ]"),
        List.of(apt("dpkg --configure -a --force-confdef --force-confold")));
  }

  /// Progress uses a separate file descriptor: apt closes it for maintainer scripts, and adduser
  /// fails if standard output is closed.
  private Run installCommand(String options, List<String> packages) {
    return apt(
        "apt-get -q -o DPkg::Lock::Timeout=600 -o Dpkg::Use-Pty=0 -o APT::Status-Fd=3"
            + " -o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold"
            + options
            + " -y --no-install-recommends install "
            + String.join(" ", packages)
            + " 3>&1");
  }

  @Override
  public String program() {
    return "apt-get";
  }

  @Override
  public boolean startsServices() {
    return true;
  }

  @Override
  public Probe installed(List<String> packages) {
    // dpkg-query reports unknown packages on standard error and exits with status 1.
    return Probe.text(
        "packages:" + String.join("+", packages),
        PackageManager.STATES,
        """
        seen=$(dpkg-query -W -f '${Package} ${db:Status-Status}\\n' %s)
        case $?:$seen in 0:?* | 1:*) echo "$seen" ;; *) exit 2 ;; esac
        """
            .formatted(String.join(" ", packages)));
  }

  @Override
  public Probe versions(List<String> packages) {
    return Probe.unchecked(
        "package-versions",
        "dpkg-query -W -f '${Package} ${Version} ${db:Status-Status}\\n' "
            + String.join(" ", packages)
            + " | sed -n 's/ installed$//p'");
  }

  private Run apt(String commandLine) {
    return Run.script("export DEBIAN_FRONTEND=noninteractive" + environment + "; " + commandLine)
        .within(TIMEOUT)
        .withRetries();
  }
}
