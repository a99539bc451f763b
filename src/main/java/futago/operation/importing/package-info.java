/// Imports databases from another server or from a dump file. `Import` decides what is left to do,
/// `Inspection` finds the obstacles, and the program in `installer-resources/import` does the work
/// on the active node.
package futago.operation.importing;
