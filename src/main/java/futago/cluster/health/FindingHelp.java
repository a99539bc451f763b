package futago.cluster.health;

import futago.cluster.model.Finding;
import futago.manual.ManualSection;

/// Where the manual explains a finding.
public final class FindingHelp {
  private FindingHelp() {}

  public static ManualSection of(Finding finding) {
    return switch (finding.subject().topic()) {
      case ACCESS, RESOURCES -> ManualSection.DATABASE_DOWN;
      case SURVIVOR -> ManualSection.STALE_DATA;
      case SPLIT_BRAIN -> ManualSection.SPLIT_BRAIN;
      case FULL_DISK, DISK_SPACE -> ManualSection.FULL_DISK;
      case NODE -> ManualSection.NODE_OFFLINE;
      case WITNESS -> ManualSection.WITNESS_DOWN;
      case CLIENT_NETWORK, LINKS -> ManualSection.NETWORK_DOWN;
      case COPY, CONNECTION -> ManualSection.DRBD_DISCONNECTED;
      case QUORUM, MANAGEMENT, CONSTRAINT, STANDING, TAKEOVER -> ManualSection.NO_TAKEOVER;
      case MONITORING -> ManualSection.SILENT_SERVICE;
      case RESTORE_ROOM, REPOSITORY, DRILL -> ManualSection.BACKUP_FAILURES;
      case VAULT -> ManualSection.VAULT;
      case OFFSITE -> ManualSection.OFFSITE;
      case UPDATES, REBOOT -> ManualSection.UPDATES;
      case OTHER -> ofKind(finding);
    };
  }

  /// The summaries of the whole cluster have no topic.
  private static ManualSection ofKind(Finding finding) {
    return switch (finding.kind()) {
      case OUTAGE -> ManualSection.DATABASE_DOWN;
      case WITHOUT_STANDBY, REJOINING -> ManualSection.NODE_OFFLINE;
      case STOPPED -> ManualSection.STOP_AND_START;
      case ALL_WELL -> ManualSection.STATUS;
      default -> ManualSection.about(finding.what());
    };
  }
}
