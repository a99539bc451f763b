/// The Operations page: client connections, backups, alerts, split-brain protection, settings and
/// upkeep. Entry points: `OperationsView`, `NextStepsView`.
package futago.ui.operations;
