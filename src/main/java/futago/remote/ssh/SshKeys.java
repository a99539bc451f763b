package futago.remote.ssh;

import futago.command.Secret;
import futago.local.PrivateFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Optional;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.crypto.util.OpenSSHPrivateKeyUtil;
import org.bouncycastle.crypto.util.OpenSSHPublicKeyUtil;

/// Creates SSH keys in OpenSSH's format.
public final class SshKeys {
  private static final String BEGIN = "-----BEGIN OPENSSH PRIVATE KEY-----";
  private static final String END = "-----END OPENSSH PRIVATE KEY-----";

  private SshKeys() {}

  /// Returns the public key of a private key file, as a line for `authorized_keys`. If the file
  /// does not exist, creates an Ed25519 key without a passphrase first.
  ///
  /// @throws IOException if a file cannot be read or written, or the `.pub` file is missing
  public static String publicKeyOfNewOrExisting(Path file, String comment) throws IOException {
    if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      create(file, comment);
    }
    return Files.readString(publicFile(file)).strip();
  }

  public static Path publicFile(Path privateKey) {
    return privateKey.resolveSibling(privateKey.getFileName() + ".pub");
  }

  /// Returns a new Ed25519 private key without a passphrase.
  public static Secret generate() {
    var key = new Ed25519PrivateKeyParameters(new SecureRandom());
    try {
      String body =
          Base64.getMimeEncoder(70, new byte[] {'\n'})
              .encodeToString(OpenSSHPrivateKeyUtil.encodePrivateKey(key));
      return Secret.of(String.join("\n", BEGIN, body, END));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Returns the public key, if this is an Ed25519 private key without a passphrase.
  public static Optional<String> publicKeyOf(Secret privateKey) {
    String body =
        new String(privateKey.reveal(), StandardCharsets.UTF_8).replace(BEGIN, "").replace(END, "");
    try {
      if (OpenSSHPrivateKeyUtil.parsePrivateKeyBlob(Base64.getMimeDecoder().decode(body))
          instanceof Ed25519PrivateKeyParameters key) {
        byte[] encoded = OpenSSHPublicKeyUtil.encodePublicKey(key.generatePublicKey());
        return Optional.of("ssh-ed25519 " + Base64.getEncoder().encodeToString(encoded));
      }
      return Optional.empty();
    } catch (IOException | RuntimeException notSuchAKey) {
      return Optional.empty();
    }
  }

  private static void create(Path file, String comment) throws IOException {
    Secret key = generate();
    if (!Files.isDirectory(file.getParent())) {
      PrivateFiles.createDirectories(file.getParent());
    }
    Files.writeString(
        publicFile(file),
        publicKeyOf(key).orElseThrow() + " " + comment + "\n",
        StandardOpenOption.CREATE_NEW);
    PrivateFiles.replace(file, new String(key.reveal(), StandardCharsets.UTF_8) + "\n", false);
  }
}
