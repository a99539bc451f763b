/// Backups: setting them up ([BackupSteps]), and making, proving and restoring them ([BackupWork]).
/// The work on the nodes is done by the program in `installer-resources/backup`.
package futago.stage.backup;
