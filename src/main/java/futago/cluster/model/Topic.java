package futago.cluster.model;

import java.util.Set;

/// What a finding is about, and which other findings it explains. `futago-alert` gets its table of
/// causes from here.
public enum Topic {
  /// It explains nothing, and nothing explains it.
  OTHER("-"),
  /// Clients cannot write.
  ACCESS("database:access"),
  /// The remaining node does not start the database by itself.
  SURVIVOR("cluster:survivor"),
  SPLIT_BRAIN("replication:split-brain"),
  FULL_DISK("disk:full"),
  /// A node is offline, cut off or in standby mode.
  NODE("node:%s"),
  WITNESS("witness:vote"),
  CLIENT_NETWORK("network:clients-%s"),
  /// One of the two networks between the nodes.
  LINKS("network:links"),
  /// DRBD or its disk on one node.
  COPY("replication:%s"),
  CONNECTION("replication:link"),
  QUORUM("cluster:quorum"),
  /// Pacemaker does not manage the resources.
  MANAGEMENT("cluster:management"),
  CONSTRAINT("cluster:constraint"),
  /// A node's place in the witness's record.
  STANDING("witness:standing-%s"),
  TAKEOVER("cluster:takeover"),
  /// A resource has failed, or is not running.
  RESOURCES("failover:resources"),
  /// A node, or one of Futago's services on it, does not report.
  MONITORING("monitoring:*-%s"),
  DISK_SPACE("disk:data"),
  /// The room for the copy that a restore makes.
  RESTORE_ROOM("backup:room"),
  REPOSITORY("backup:repository"),
  DRILL("backup:drill"),
  VAULT("backup:vault"),
  OFFSITE("backup:offsite"),
  UPDATES("updates:*"),
  REBOOT("reboot:due");

  private final String problem;

  Topic(String problem) {
    this.problem = problem;
  }

  boolean isPerNode() {
    return problem.contains("%s");
  }

  /// The name of the problem in `futago-alert`. A `*` stands for any word.
  String problemOf(String node) {
    return problem.formatted(node);
  }

  /// The topics whose findings follow from a finding about this one. There is no cycle.
  public Set<Topic> consequences(boolean hasBackupsOnWitness) {
    return switch (this) {
      case SURVIVOR ->
          Set.of(ACCESS, NODE, WITNESS, COPY, CONNECTION, QUORUM, CONSTRAINT, STANDING, RESOURCES);
      case SPLIT_BRAIN -> Set.of(NODE, COPY, CONNECTION, CONSTRAINT, STANDING, TAKEOVER);
      case FULL_DISK -> Set.of(ACCESS, RESOURCES, TAKEOVER, DISK_SPACE, RESTORE_ROOM, REPOSITORY);
      case NODE ->
          Set.of(
              CLIENT_NETWORK, LINKS, COPY, CONNECTION, CONSTRAINT, STANDING, TAKEOVER, MONITORING);
      case WITNESS ->
          hasBackupsOnWitness
              ? Set.of(QUORUM, STANDING, TAKEOVER, REPOSITORY, DRILL, VAULT, OFFSITE)
              : Set.of(QUORUM, STANDING, TAKEOVER);
      case CLIENT_NETWORK -> Set.of(LINKS, CONSTRAINT, TAKEOVER);
      case LINKS, COPY -> Set.of(CONNECTION, CONSTRAINT, STANDING, TAKEOVER);
      case CONNECTION -> Set.of(CONSTRAINT, STANDING, TAKEOVER);
      case QUORUM, MANAGEMENT, CONSTRAINT, STANDING -> Set.of(TAKEOVER);
      case REPOSITORY -> Set.of(DRILL, OFFSITE);
      default -> Set.of();
    };
  }
}
