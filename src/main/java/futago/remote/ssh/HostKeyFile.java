package futago.remote.ssh;

/// The file in which a host has its public key, for comparing a fingerprint on its console.
public final class HostKeyFile {
  private HostKeyFile() {}

  /// Returns the default location (sshd(8)).
  ///
  /// @param type the key type, such as `ssh-ed25519` or `ecdsa-sha2-nistp256`
  public static String of(String type) {
    String algorithm = type.replaceFirst("^ssh-", "").replaceFirst("-.*", "");
    return "/etc/ssh/ssh_host_%s_key.pub".formatted(algorithm.equals("dss") ? "dsa" : algorithm);
  }
}
