package futago.spec;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/// When DRBD's traffic goes through a WireGuard tunnel: the field `drbd.tunnel`.
public enum TunnelUse {
  /// Unless the nodes have a replication network. New clusters get this value.
  AUTO,
  ALWAYS,
  /// The meaning of a file without the field.
  NEVER;

  static final Rule RULE = NameRules.oneOf(words());

  /// Whether a cluster with this value has a tunnel.
  public boolean applies(boolean hasReplicationNetwork) {
    return this == ALWAYS || (this == AUTO && !hasReplicationNetwork);
  }

  /// Returns the value as `cluster.json` spells it.
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  private static List<String> words() {
    return Arrays.stream(values()).map(TunnelUse::word).toList();
  }

  /// Returns the value for a word. [#RULE] reports any other word.
  public static TunnelUse of(String word) {
    return Arrays.stream(values()).filter(use -> use.word().equals(word)).findAny().orElse(NEVER);
  }
}
