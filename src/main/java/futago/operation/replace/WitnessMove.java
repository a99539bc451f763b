package futago.operation.replace;

import futago.cluster.model.Finding;
import futago.spec.BackupRepository;
import futago.spec.BackupSpec;
import futago.spec.WitnessRepository;
import futago.spec.WitnessSpec;
import futago.stage.PlanInput;
import futago.text.Message;
import java.util.Optional;

/// The changes to `cluster.json` that give a cluster's witness another address.
record WitnessMove(PlanInput input) {
  private static final String ADDRESS = "witness.address";

  /// Returns the address of the old witness; empty if the witness stays, comes or goes.
  Optional<String> formerAddress() {
    return input.changes().formerValue(ADDRESS).filter(_ -> input.spec().witness().isPresent());
  }

  /// Whether a change of this field is part of the move.
  boolean includes(String field) {
    return formerAddress().isPresent()
        && (field.equals(ADDRESS)
            || (field.equals("backup.to") && WitnessRepository.isUsedBy(input.spec())));
  }

  /// Futago has no login on the old witness anymore, which would report the nodes as silent.
  Optional<Message> reminder() {
    return formerAddress().map(old -> Message.of("replacement.witness.power-off", old));
  }

  /// Returns a finding if the backups would still go to the old witness.
  Optional<Finding> backupsLeftBehind() {
    Optional<BackupRepository> repository = input.spec().backup().map(BackupSpec::repository);
    String address = input.spec().witness().map(WitnessSpec::address).orElse("");
    return formerAddress()
        .filter(old -> repository.filter(each -> WitnessRepository.isAt(each, old)).isPresent())
        .map(old -> Finding.of("replacement.backups-left-behind", old, address));
  }
}
