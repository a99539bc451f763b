package futago.manual;

import futago.text.Message;
import java.util.Map;

/// The sections of the manual that the program links to.
public enum ManualSection {
  HOME_PAGE("gui", "home-page"),
  WIZARD("tutorial", "describe-the-cluster"),
  BUILD_PAGE("gui", "build-page"),
  CLUSTER_PAGE("gui", "cluster-page"),
  DATABASES_PAGE("gui", "databases-page"),
  OPERATIONS_PAGE("gui", "operations-page"),
  DRILLS_PAGE("gui", "drills-page"),
  LAB("workshop", "use-the-practice-lab"),
  TROUBLESHOOTING("troubleshooting", ""),
  DATABASE_DOWN("troubleshooting", "the-database-is-down"),
  NODE_OFFLINE("troubleshooting", "a-node-is-offline"),
  WITNESS_DOWN("troubleshooting", "the-witness-is-down"),
  STALE_DATA("troubleshooting", "stale-data"),
  SPLIT_BRAIN("troubleshooting", "recover-from-split-brain"),
  DRBD_DISCONNECTED("troubleshooting", "drbd-is-disconnected"),
  NETWORK_DOWN("troubleshooting", "a-network-is-down"),
  NO_TAKEOVER("troubleshooting", "the-standby-cannot-take-over"),
  SILENT_SERVICE("troubleshooting", "a-futago-service-is-not-responding"),
  STEP_FAILED("troubleshooting", "a-step-failed"),
  FULL_DISK("storage", "the-data-disk-is-full"),
  STORAGE("storage", ""),
  GROWTH("storage", "enlarge-the-data-disk"),
  BACKUP_FAILURES("backups", "backup-failures"),
  VAULT("backups", "protection-from-the-nodes"),
  RESTORE("restore", ""),
  OFFSITE("offsite", "monitor-and-test-the-copy"),
  ALERTS("alerts", ""),
  STATUS("status", ""),
  UPDATES("updates", ""),
  IMPORT("import", ""),
  DATABASES("databases", ""),
  REPLACEMENT("operations", "replace-a-node"),
  STOP_AND_START("operations", "stop-and-start-the-cluster"),
  CHANGES("changes", ""),
  SPEC("cluster-json", ""),
  SSH("ssh", "");

  /// By the first word of a message's key.
  private static final Map<String, ManualSection> BY_SUBJECT =
      Map.ofEntries(
          Map.entry("alerts", ALERTS),
          Map.entry("backups", BACKUP_FAILURES),
          Map.entry("change", CHANGES),
          Map.entry("databases", DATABASES),
          Map.entry("engine", STEP_FAILED),
          Map.entry("growth", GROWTH),
          Map.entry("health", STATUS),
          Map.entry("hostkey", SSH),
          Map.entry("import", IMPORT),
          Map.entry("lab", LAB),
          Map.entry("offsite", OFFSITE),
          Map.entry("power", STOP_AND_START),
          Map.entry("recover", RESTORE),
          Map.entry("release", UPDATES),
          Map.entry("remote", SSH),
          Map.entry("replacement", REPLACEMENT),
          Map.entry("spec", SPEC),
          Map.entry("stage", STEP_FAILED),
          Map.entry("storage", STORAGE),
          Map.entry("support", UPDATES),
          Map.entry("updates", UPDATES),
          Map.entry("upgrade", UPDATES),
          Map.entry("volume", STORAGE));

  private final String page;
  private final String anchor;

  ManualSection(String page, String anchor) {
    this.page = page;
    this.anchor = anchor;
  }

  /// Returns the section about the subject of a message.
  public static ManualSection about(Message message) {
    return BY_SUBJECT.getOrDefault(message.key().replaceFirst("\\..*", ""), TROUBLESHOOTING);
  }

  String id() {
    return ManualHtml.idOf("docs/" + page + ".md", anchor);
  }
}
