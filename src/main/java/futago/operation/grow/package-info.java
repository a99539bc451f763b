/// Enlarges the data disk online ([GrowDisk]). The scripts in `installer-resources/grow` do the
/// work on the nodes.
package futago.operation.grow;
