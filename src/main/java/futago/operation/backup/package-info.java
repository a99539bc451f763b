/// On-demand backups and every kind of restore, one operation each. `BackupState` is what they all
/// decide from.
package futago.operation.backup;
