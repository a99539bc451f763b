/// The rolling update of both nodes ([RollingUpdate]). The scripts in `installer-resources/update`
/// do the work on the nodes.
package futago.operation.update;
