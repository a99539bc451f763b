package futago.remote.ssh;

import futago.text.Message;

/// Decides whether to trust a host key that the `known_hosts` files do not confirm.
@FunctionalInterface
public interface HostKeyPolicy {
  /// Whether to trust this key from now on; an accepted key is added to `known_hosts`. Called on
  /// the connecting thread, one call at a time per {@link SshConnector}.
  boolean accepts(UnknownHostKey key);

  /// Whether this key replaces the host's recorded keys. That needs the user's confirmation of this
  /// very fingerprint. Called like [#accepts].
  default boolean replaces(ChangedHostKey key) {
    return false;
  }

  /// Receives a nonfatal warning about the SSH configuration or connection. Each warning is
  /// reported once.
  default void onWarning(Message warning) {}

  /// Returns this policy, except that it rejects a changed key without asking.
  default HostKeyPolicy withoutReplacing() {
    HostKeyPolicy whole = this;
    return new HostKeyPolicy() {
      @Override
      public boolean accepts(UnknownHostKey key) {
        return whole.accepts(key);
      }

      @Override
      public void onWarning(Message warning) {
        whole.onWarning(warning);
      }
    };
  }

  /// A policy that rejects every unknown or changed key.
  static HostKeyPolicy refuse() {
    return _ -> false;
  }
}
