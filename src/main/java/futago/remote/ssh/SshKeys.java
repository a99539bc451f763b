package futago.remote.ssh;

import futago.local.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.Base64;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.crypto.util.OpenSSHPrivateKeyUtil;
import org.bouncycastle.crypto.util.OpenSSHPublicKeyUtil;

/// Creates SSH keys in OpenSSH's format.
public final class SshKeys {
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

  private static void create(Path file, String comment) throws IOException {
    var key = new Ed25519PrivateKeyParameters(new SecureRandom());
    String publicKey =
        Base64.getEncoder()
            .encodeToString(OpenSSHPublicKeyUtil.encodePublicKey(key.generatePublicKey()));
    String privateKey =
        Base64.getMimeEncoder(70, new byte[] {'\n'})
            .encodeToString(OpenSSHPrivateKeyUtil.encodePrivateKey(key));
    if (!Files.isDirectory(file.getParent())) {
      PrivateFiles.createDirectories(file.getParent());
    }
    Files.writeString(
        publicFile(file),
        "ssh-ed25519 %s %s\n".formatted(publicKey, comment),
        StandardOpenOption.CREATE_NEW);
    PrivateFiles.replace(
        file,
        "-----BEGIN OPENSSH PRIVATE KEY-----\n"
            + privateKey
            + "\n-----END OPENSSH PRIVATE KEY-----\n",
        false);
  }
}
