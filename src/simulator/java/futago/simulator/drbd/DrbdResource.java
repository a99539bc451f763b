package futago.simulator.drbd;

import futago.simulator.machine.Machine;
import java.util.function.Function;

/// A DRBD resource on a machine, as used by a resource agent. Operations return the tools' error
/// message, or an empty string on success.
public final class DrbdResource {
  private final Drbd drbd;
  private final String name;

  /// @param machine a machine that has the DRBD module
  /// @param name the resource name
  public DrbdResource(Machine machine, String name) {
    this.drbd = machine.part(Drbd.class);
    this.name = name;
  }

  private String done(DrbdAdjust.Work deed) {
    synchronized (drbd.timeline) {
      try {
        deed.run();
        return "";
      } catch (DrbdRefusal e) {
        return e.getMessage();
      }
    }
  }

  /// Attaches and connects the resource, unless it is up.
  public String up() {
    return done(() -> {
      DrbdConfiguration configuration = DrbdConfiguration.of(drbd);
      ResourceConfig resource = configuration.needed(name);
      Drbdadm.loadModule(drbd.machine);
      drbd.bringUp(resource, configuration.sectionOf(resource));
    });
  }

  public String down() {
    return done(() -> drbd.down(name));
  }

  /// Promotes the resource to Primary. Must not be called while the timeline's monitor is held.
  public String promote() throws InterruptedException {
    try {
      Fencing.promote(drbd, name, false);
      return "";
    } catch (DrbdRefusal e) {
      return e.getMessage();
    }
  }

  /// Demotes the resource to Secondary.
  public String demote() {
    return done(() -> drbd.secondary(drbd.needed(name)));
  }

  private <T> T seen(Function<Replica, T> look, T otherwise) {
    synchronized (drbd.timeline) {
      return drbd.up(name).map(look).orElse(otherwise);
    }
  }

  public boolean isUp() {
    return seen(_ -> true, false);
  }

  public boolean isPrimary() {
    return seen(each -> each.role == DiskRole.PRIMARY, false);
  }

  /// The local and peer disk states, such as `UpToDate/DUnknown`, or an empty string if the
  /// resource is down.
  public String disks() {
    return seen(each -> each.disk + "/" + each.peerDisk(), "");
  }

  /// The promotion score that `ocf:linbit:drbd` gives this node (`adjust_master_score` "0 10 1000
  /// 10000").
  ///
  /// @return 0 if the node must not be promoted
  public int promotionScore() {
    return seen(this::score, 0);
  }

  private int score(Replica replica) {
    return switch (replica.disk) {
      case UP_TO_DATE ->
          replica.peerDisk() != Dstate.UNKNOWN || replica.role == DiskRole.PRIMARY ? 10000 : 1000;
      case INCONSISTENT, DISKLESS -> replica.peerDisk() == Dstate.UP_TO_DATE ? 10 : 0;
      case CONSISTENT -> drbd.record.offersLoneStart() ? 5 : 0;
      case OUTDATED, UNKNOWN -> 0;
    };
  }
}
