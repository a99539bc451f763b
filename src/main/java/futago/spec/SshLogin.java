package futago.spec;

import futago.text.AsciiNormalizer;
import java.io.File;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Reads SSH settings that the user has typed outside of `cluster.json`.
public final class SshLogin {
  private static final Pattern DESTINATION =
      Pattern.compile(
          "(?s)(?:(?<user>.*)@)?(?:(?<named>[^:]*|\\[.*])(?::(?<port>[0-9]{1,9}))?|(?<other>.*))");

  private SshLogin() {}

  /// Returns settings that use `sudo` unless the user is root.
  ///
  /// @param destination `[USER@]HOST[:PORT]`, with an IPv6 address in brackets if a port follows
  /// @param identity the private key file; a relative path starts in the working directory
  /// @throws InvalidSpecException with all problems
  public static SshSpec parse(String destination, Optional<String> identity, Optional<String> jump)
      throws InvalidSpecException {
    Matcher parts = DESTINATION.matcher(AsciiNormalizer.text(destination).strip());
    if (!parts.matches()) {
      throw new IllegalStateException("the pattern matches every text");
    }
    Optional<String> user = Optional.ofNullable(parts.group("user"));
    String host = Objects.requireNonNullElse(parts.group("named"), parts.group("other"));
    ObjectNode json = JsonMapper.shared().createObjectNode();
    ObjectNode ssh = json.putObject("ssh").put("host", host.replaceFirst("^\\[(.*)]$", "$1"));
    user.ifPresent(name -> ssh.put("user", name));
    Optional.ofNullable(parts.group("port"))
        .ifPresent(port -> ssh.put("port", Integer.parseInt(port)));
    identity.ifPresent(file ->
        ssh.put("identity", file.startsWith("~") ? file : new File(file).getAbsolutePath()));
    jump.ifPresent(hops -> ssh.put("jump", hops));
    ssh.put("sudo", !user.equals(Optional.of("root")));
    var problems = new Problems();
    SshSpec login =
        SpecMapper.ssh(
            FieldReader.of(JsonReader.read(json.toString(), problems), problems, "ssh"), "");
    problems.throwIfAny();
    return login;
  }
}
