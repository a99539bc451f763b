/// A cluster's backups in the window: their state, the time line, and what is done with them. Entry
/// types: `BackupModel`, `BackupView`.
package futago.ui.backup;
