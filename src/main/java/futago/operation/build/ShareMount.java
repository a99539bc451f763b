package futago.operation.build;

import futago.command.Content;
import futago.command.Run;
import futago.command.Secret;
import futago.command.Template;
import futago.remote.CommandResult;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.text.AsciiNormalizer;
import futago.text.Message;
import futago.text.TerminalText;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/// A file share for the backups, and how it is mounted on a host. The share is mounted on first
/// access, so a server that is down cannot delay or prevent a host's boot.
///
/// @param source the first column of `/etc/fstab`, unescaped
public record ShareMount(Protocol protocol, String source, String directory) {
  private static final String OPTIONS =
      "nofail,_netdev,x-systemd.automount,x-systemd.mount-timeout=30";
  private static final String SERVER = "\\w[\\w.-]*|\\[[0-9A-Fa-f:]+]";
  private static final String SCRIPT = Template.render("scripts/mount-share.sh", Map.of());

  /// Includes the installation of the NFS or SMB client.
  private static final Duration TIMEOUT = Duration.ofMinutes(15);

  /// A mount hides the contents of its directory, so system directories are not accepted.
  private static final String DIRECTORY = "/(mnt|srv|media)(/\\w[\\w.-]*)+";

  /// The file sharing protocol.
  public enum Protocol {
    NFS("nfs"),
    SMB("cifs");

    private final String type;

    Protocol(String type) {
      this.type = type;
    }
  }

  /// Returns the mount for the user's input; empty if the input is incomplete or invalid.
  public static Optional<ShareMount> of(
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

  /// Returns the contents of an SMB credentials file.
  ///
  /// @param user a user name, or `DOMAIN\\NAME`
  public static Secret credentials(String user, String password) {
    String[] parts = user.strip().split("\\\\", 2);
    String domain = parts.length == 2 ? "domain=" + parts[0] + "\n" : "";
    return Secret.of(
        domain + "username=" + parts[parts.length - 1] + "\npassword=" + password + "\n");
  }

  /// Whether this mount and another mount point would hide each other.
  public boolean overlaps(String mountPoint) {
    String other = mountPoint.strip().replaceFirst("/$", "") + "/";
    return !mountPoint.isBlank()
        && ((directory + "/").startsWith(other) || other.startsWith(directory + "/"));
  }

  /// Returns the line for `/etc/fstab`. With SMB, `noperm` leaves access control to the server. The
  /// owner cannot be `postgres`, because that user does not exist before the build.
  public String fstabLine() {
    String options =
        switch (protocol) {
          case NFS -> OPTIONS;
          case SMB -> "credentials=" + credentialsFile() + ",noperm," + OPTIONS;
        };
    return String.join(" ", source.replace(" ", "\\040"), directory, protocol.type, options, "0 0");
  }

  /// Mounts the share on a host, now and at every boot. Blocks, and can be repeated.
  ///
  /// @param credentials from [#credentials]; not used for NFS
  /// @return why the share was not mounted; empty on success
  public Optional<Message> mountOn(String name, RemoteNode host, Secret credentials)
      throws RemoteException, InterruptedException {
    Content input =
        protocol == Protocol.SMB ? new Content.Confidential(credentials) : Content.none();
    CommandResult result =
        host.run(
            Run.script(SCRIPT, protocol.type, source, directory, fstabLine())
                .withInput(input)
                .within(TIMEOUT));
    return result.succeeded() ? Optional.empty() : Optional.of(describeFailure(name, result));
  }

  private Message describeFailure(String host, CommandResult result) {
    String error = firstLine(result.error());
    return switch (result.status()) {
      case 3 -> Message.of("backups.share.occupied", host, directory, firstLine(result.output()));
      case 4 -> Message.of("backups.share.not-empty", host, directory);
      case 5 -> Message.of("backups.share.no-client", host, protocol.name(), error);
      case 6 -> Message.of("backups.share.refused", host, source, error);
      case 7 -> Message.of("backups.share.timeout", host, source);
      default -> Message.of("backups.share.failed", host, directory, error);
    };
  }

  private static String firstLine(String text) {
    return TerminalText.clean(text.strip().lines().findFirst().orElse(""));
  }

  private String credentialsFile() {
    return "/etc/futago-share" + directory.replace('/', '-') + ".credentials";
  }
}
