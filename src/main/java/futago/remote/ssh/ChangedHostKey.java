package futago.remote.ssh;

import futago.text.AsciiNormalizer;
import futago.text.Message;

/// A host key that differs from the one in `known_hosts`.
///
/// @param node the node's name in the cluster spec
/// @param host the name in `known_hosts` of the host that offered the key: the node or a jump host
/// @param type the type of the offered key, such as `ssh-ed25519`
/// @param fingerprint that of the offered key, as `ssh-keygen -l` prints it
public record ChangedHostKey(String node, String host, String type, String fingerprint) {
  private static final String PREFIX = "SHA256:";
  private static final int TYPED_CHARACTERS = 8;

  /// Says what has changed, and how to verify the new key.
  public Message warning() {
    return Message.of("hostkey.changed", node, host, type, fingerprint, HostKeyFile.of(type));
  }

  /// Asks for the text that [#isConfirmedBy] accepts.
  public Message question() {
    return Message.of("hostkey.question", TYPED_CHARACTERS);
  }

  /// Whether the user has typed the fingerprint or its beginning, with or without `SHA256:`.
  public boolean isConfirmedBy(String typed) {
    String digest = AsciiNormalizer.text(typed).strip().replaceFirst("(?i)^" + PREFIX, "");
    return digest.length() >= TYPED_CHARACTERS && fingerprint.startsWith(PREFIX + digest);
  }
}
