package futago.stage.backup;

import futago.command.Action;
import futago.command.FileMode;
import futago.command.Probe;
import futago.command.Secret;
import futago.command.WriteFile;
import futago.platform.program.BackupProgram;
import futago.spec.ClusterSpec;
import futago.spec.Relocation;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/// The copy of `cluster.json` in the backup repository, which pgBackRest encrypts.
///
/// @param json the decrypted file
/// @param reach up to when the off-site copy has data; empty if the file is from a repository
public record StoredSpec(String json, Optional<Message> reach) {
  static final String ON_NODE = BackupProgram.SETTINGS + "/cluster.json";

  /// Checks whether a node stores the file with its backups.
  public static final Probe EXISTS = Probe.yesOrNo("stored-spec", "[ -s " + ON_NODE + " ]");

  private static final int HEADER_BYTES = 16;
  private static final int SALT_BYTES = 8;
  private static final int KEY_BYTES = 32;
  private static final int BLOCK_BYTES = 16;

  /// Each backup stores the file again.
  static StepBuilder step(ClusterSpec spec) {
    List<Action> actions =
        List.of(
            WriteFile.text(ON_NODE, Relocation.portable(spec))
                .with(new FileMode("root:postgres", "0640")),
            BackupProgram.call("store_spec"));
    return BackupOutput.step("backup.spec").runs(actions);
  }

  /// Returns the files in the output of [OffsiteRecovery#readSpecs] that the key decrypts.
  public static List<StoredSpec> find(String output, Secret key) {
    Optional<Message> reach =
        values(output, "copy ")
            .map(time -> OffsiteOutput.reach(Instant.ofEpochSecond(Long.parseLong(time))))
            .findFirst();
    return values(output, "file ")
        .flatMap(file -> decrypt(Base64.getDecoder().decode(file), key).stream())
        .map(json -> new StoredSpec(json, reach))
        // A copy has many versions of one file, newest first.
        .limit(reach.isPresent() ? 1 : Long.MAX_VALUE)
        .toList();
  }

  /// Whether that output shows backups, whichever key they have.
  public static boolean showsBackups(String output) {
    return output.lines().anyMatch(line -> line.startsWith("file ") || line.equals("other-key"));
  }

  private static Stream<String> values(String output, String prefix) {
    return output
        .lines()
        .filter(line -> line.startsWith(prefix))
        .map(line -> line.substring(prefix.length()));
  }

  /// pgBackRest encrypts as `openssl enc -aes-256-cbc -md sha1` does.
  private static Optional<String> decrypt(byte[] file, Secret key) {
    if (file.length <= HEADER_BYTES) {
      return Optional.empty();
    }
    try {
      byte[] derived =
          derive(key, Arrays.copyOfRange(file, HEADER_BYTES - SALT_BYTES, HEADER_BYTES));
      var cipher = Cipher.getInstance("AES/CBC/PKCS5Padding");
      cipher.init(
          Cipher.DECRYPT_MODE,
          new SecretKeySpec(derived, 0, KEY_BYTES, "AES"),
          new IvParameterSpec(derived, KEY_BYTES, BLOCK_BYTES));
      byte[] plain = cipher.doFinal(file, HEADER_BYTES, file.length - HEADER_BYTES);
      // One wrong key in 256 gives a valid padding.
      return Optional.of(new String(plain, StandardCharsets.UTF_8))
          .filter(text -> text.startsWith("{\"name\":"));
    } catch (GeneralSecurityException _) {
      return Optional.empty();
    }
  }

  /// OpenSSL's `EVP_BytesToKey` with one round, which the JDK lacks.
  private static byte[] derive(Secret key, byte[] salt) throws GeneralSecurityException {
    var sha1 = MessageDigest.getInstance("SHA-1");
    var derived = new ByteArrayOutputStream();
    byte[] last = {};
    while (derived.size() < KEY_BYTES + BLOCK_BYTES) {
      sha1.update(last);
      sha1.update(key.reveal());
      last = sha1.digest(salt);
      derived.writeBytes(last);
    }
    return derived.toByteArray();
  }
}
