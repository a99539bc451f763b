package futago.stage;

import futago.command.Probe;
import java.util.Base64;
import java.util.HexFormat;

/// What the witness's port answers to the first message of corosync-qdevice. That message, PREINIT,
/// joins no cluster and asks for no vote. The format is in the daemon's `msg.c` and `tlv.h`.
public enum WitnessGreeting {
  TLS_OFF,
  TLS_OPTIONAL,
  TLS_REQUIRED,
  /// No answer: the server hangs, or has as many clients as it accepts.
  SILENT,
  /// The answer of another program.
  FOREIGN;

  /// Type 0 and 10 bytes of options: option 1, a cluster name of 6 bytes.
  private static final String REQUEST = "\\0\\0\\0\\0\\0\\12\\0\\1\\0\\6futago";

  /// Type 1 and 10 bytes of options. The first is option 2, whose one byte is the TLS mode.
  private static final String REPLY = "00010000000a00020001";

  /// Returns a probe for whether a node reaches the port. If so, [#of] interprets its output.
  public static Probe probe(String address) {
    String exchange =
        " || exit; printf \"%s\" >&3; timeout 4 head -c 16 <&3 | base64".formatted(REQUEST);
    return Probe.yesOrNo(
        "witness-reached",
        "([A-Za-z0-9+/]{4})*([A-Za-z0-9+/]{2}[A-Za-z0-9+/=]=)?",
        "the port is blocked .*",
        Witness.connectionTest(address, exchange));
  }

  public static WitnessGreeting of(String output) {
    String reply = HexFormat.of().formatHex(Base64.getDecoder().decode(output));
    if (!reply.matches(REPLY + "0[012].*")) {
      return reply.isEmpty() ? SILENT : FOREIGN;
    }
    return switch (reply.charAt(REPLY.length() + 1)) {
      case '0' -> TLS_OFF;
      case '1' -> TLS_OPTIONAL;
      default -> TLS_REQUIRED;
    };
  }
}
