package futago.ui.settings;

import futago.command.Shell;
import futago.text.AsciiNormalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The `/etc/fstab` line and the commands with which the user mounts a share. The share is mounted
/// on first access, so a server that is down cannot delay or prevent a host's boot.
///
/// @param source the first column of `/etc/fstab`, unescaped
record ShareMount(Protocol protocol, String source, String directory) {
  private static final String OPTIONS =
      "nofail,_netdev,x-systemd.automount,x-systemd.mount-timeout=30";
  private static final String CREDENTIALS = "/etc/backup-share.credentials";
  private static final String SERVER = "\\w[\\w.-]*|\\[[0-9A-Fa-f:]+]";

  /// A mount hides the contents of its directory, so system directories are not accepted.
  private static final String DIRECTORY = "/(mnt|srv|media)(/\\w[\\w.-]*)+";

  /// The file sharing protocol.
  enum Protocol {
    NFS,
    SMB
  }

  /// Returns the mount for the user's input; empty if the input is incomplete or invalid.
  static Optional<ShareMount> of(
      Protocol protocol, String server, String export, String directory) {
    String host = AsciiNormalizer.text(server).replaceFirst("^[\\\\/]+", "");
    String path = export.strip().replace('\\', '/').replaceFirst("^/+", "");
    String mountPoint = AsciiNormalizer.text(directory).replaceFirst("/$", "");
    boolean named = protocol == Protocol.NFS ? !export.isBlank() : !path.isEmpty();
    if (!named
        || !host.matches(SERVER)
        || !path.matches("\\P{Cntrl}*")
        || !mountPoint.matches(DIRECTORY)) {
      return Optional.empty();
    }
    String source = protocol == Protocol.NFS ? host + ":/" + path : "//" + host + "/" + path;
    return Optional.of(new ShareMount(protocol, source, mountPoint));
  }

  /// Whether this mount and another mount point would hide each other.
  boolean overlaps(String mountPoint) {
    String other = mountPoint.strip().replaceFirst("/$", "") + "/";
    return !mountPoint.isBlank()
        && ((directory + "/").startsWith(other) || other.startsWith(directory + "/"));
  }

  /// With SMB, `noperm` leaves access control to the server. The owner cannot be `postgres`,
  /// because that user does not exist before the build.
  String fstabLine() {
    String typeAndOptions =
        switch (protocol) {
          case NFS -> "nfs " + OPTIONS;
          case SMB -> "cifs credentials=" + CREDENTIALS + ",noperm," + OPTIONS;
        };
    return String.join(" ", source.replace(" ", "\\040"), directory, typeAndOptions, "0 0");
  }

  /// Returns one command list, so that no command can read the pasted lines as its input.
  String commands() {
    var commands = new ArrayList<String>();
    if (protocol == Protocol.NFS) {
      commands.add(install("nfs-common", "nfs-utils"));
    } else {
      commands.add(install("cifs-utils", "cifs-utils"));
      commands.add("read -r -p 'SMB user: ' user && read -r -s -p 'Password: ' password");
      commands.add("install -m 600 /dev/null " + CREDENTIALS);
      commands.add("printf 'username=%s\\npassword=%s\\n' \"$user\" \"$password\" >" + CREDENTIALS);
    }
    String quoted = Shell.quote(directory);
    commands.addAll(
        List.of(
            "mkdir -p " + quoted,
            "systemctl daemon-reload",
            "systemctl start \"$(systemd-escape -p --suffix=automount " + quoted + ")\"",
            "ls " + quoted));
    return String.join(" &&\n", commands);
  }

  private static String install(String debian, String enterpriseLinux) {
    return "if command -v apt-get; then apt-get install -y %s; else dnf install -y %s; fi"
        .formatted(debian, enterpriseLinux);
  }
}
