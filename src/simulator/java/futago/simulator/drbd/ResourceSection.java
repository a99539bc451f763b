package futago.simulator.drbd;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// The option sections of a resource, with the options that drbd-utils accepts in each
/// (drbd.conf(5)).
enum ResourceSection {
  DISK(
      """
      size on-io-error disk-barrier disk-flushes disk-drain md-flushes resync-rate
      resync-after al-extents al-updates c-plan-ahead c-delay-target c-fill-target c-max-rate
      c-min-rate disk-timeout read-balancing rs-discard-granularity discard-zeroes-if-aligned
      """),
  NET(
      """
      protocol timeout connect-int ping-int ping-timeout max-buffers max-epoch-size sndbuf-size
      rcvbuf-size ko-count allow-two-primaries cram-hmac-alg shared-secret after-sb-0pri
      after-sb-1pri after-sb-2pri always-asbp rr-conflict data-integrity-alg tcp-cork on-congestion
      congestion-fill congestion-extents csums-alg verify-alg use-rle csums-after-crash-only
      """),
  HANDLERS(
      """
      pri-on-incon-degr pri-lost-after-sb pri-lost initial-split-brain split-brain
      before-resync-target after-resync-target before-resync-source local-io-error fence-peer
      out-of-sync
      """),
  STARTUP(
      """
      wfc-timeout degr-wfc-timeout outdated-wfc-timeout wait-after-sb become-primary-on
      stacked-timeouts
      """),
  OPTIONS("cpu-mask on-no-data-accessible");

  private final String keywords;

  ResourceSection(String keywords) {
    this.keywords = " " + keywords.replaceAll("\\s+", " ") + " ";
  }

  /// The section that a statement opens, if any.
  static Optional<ResourceSection> of(Statement statement) {
    return Arrays.stream(values())
        .filter(each -> statement.isSection() && each.word().equals(statement.key()))
        .findFirst();
  }

  /// The section's keyword in the file.
  String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /// Parses the options of a section, rejecting unknown ones.
  ///
  /// @param flavour the version of the tools
  Map<String, String> options(Statement section, DrbdFlavour flavour) throws DrbdRefusal {
    var options = new LinkedHashMap<String, String>();
    for (Statement each : section.inside()) {
      if (!knows(each.key(), flavour)) {
        throw each.unexpected("'an option keyword'", each.key());
      }
      options.put(each.key(), each.value());
    }
    return options;
  }

  private boolean knows(String option, DrbdFlavour flavour) {
    return switch (option) {
      case "fencing" -> this == (flavour.nine() ? NET : DISK);
      case "auto-promote", "quorum", "on-no-quorum" -> this == OPTIONS && flavour.nine();
      case "unfence-peer" -> this == HANDLERS && flavour.unfencePeer();
      default -> keywords.contains(" " + option + " ");
    };
  }
}
