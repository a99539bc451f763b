/// Replaces a node of a running cluster with a new host. The plan consists mostly of the
/// installation's steps, in an order that never stops the database.
package futago.operation.replace;
