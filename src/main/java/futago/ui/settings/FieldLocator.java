package futago.ui.settings;

import futago.text.Message;
import java.util.Optional;

/// Finds the form field that a conflict, failure or advice message refers to.
public final class FieldLocator {

  private FieldLocator() {}

  /// Whether the message refers to a field.
  public static boolean refersToField(Message message) {
    return fieldFor(message, 0, false).isPresent();
  }

  /// @param node the index of the node that the message is about
  /// @param image whether DRBD uses an image file instead of a disk
  static Optional<FormField> fieldFor(Message message, int node, boolean image) {
    return Optional.ofNullable(
        switch (message.key()) {
          case "stage.conflict.disk",
              "stage.conflict.disk-used",
              "stage.conflict.disk-small",
              "stage.conflict.disk-same",
              "stage.conflict.disk-sizes",
              "stage.conflict.file-system" ->
              image ? FormField.IMAGE : FormField.nodeDisk(node);
          case "volume.conflict.no-group",
              "volume.conflict.no-groups",
              "volume.conflict.unusable",
              "volume.conflict.inactive",
              "volume.conflict.foreign" ->
              FormField.nodeDisk(node);
          case "volume.conflict.room" -> FormField.volumeSize(node);
          case "stage.conflict.image-room" -> FormField.IMAGE_SIZE;
          case "stage.conflict.mount-point" -> FormField.DRBD_MOUNT;
          case "stage.conflict.port-blocked" -> FormField.DRBD_PORT;
          case "stage.conflict.interface" -> FormField.nodeInterface(node);
          case "stage.conflict.address" -> FormField.nodeAddress(node);
          case "stage.conflict.second-interface", "spec.advice.add-link" ->
              FormField.linkInterface(node);
          case "stage.conflict.second-address", "stage.conflict.one-network" ->
              FormField.linkAddress(node);
          case "stage.conflict.client-network", "stage.conflict.cloud" -> FormField.ADDRESS;
          case "stage.conflict.database-elsewhere" -> FormField.PORT;
          case "stage.conflict.witness-name" -> FormField.NAME;
          case "stage.conflict.witness-silent", "stage.conflict.witness-system" ->
              FormField.WITNESS;
          // Each node tests the fence device of its peer.
          case "stage.conflict.no-fence-agent",
              "stage.conflict.fence-options",
              "stage.conflict.fence-metadata",
              "diagnosis.fence-option",
              "diagnosis.switch-certificate",
              "diagnosis.switch-off",
              "diagnosis.switch-swapped",
              "diagnosis.switch-silent",
              "diagnosis.switch-plug",
              "diagnosis.switch-login",
              "diagnosis.switch-state" ->
              FormField.fenceAgent(1 - node);
          case "spec.advice.add-witness" -> FormField.WITNESS;
          case "stage.conflict.same-switch",
              "spec.advice.add-watchdog",
              "spec.advice.witness-alone" ->
              FormField.fenceAgent(node);
          case "ui.operations.no-backup",
              "backups.place",
              "backups.locked",
              "backups.small",
              "backups.found",
              "backups.other-version",
              "backups.unwanted",
              "backups.version.sftp" ->
              FormField.BACKUP;
          case "offsite.none", "offsite.unwanted" -> FormField.OFFSITE;
          case "ui.operations.no-alerts", "alerts.unwanted", "alerts.no-smtp" -> AlertFields.MAIL;
          default -> null;
        });
  }
}
