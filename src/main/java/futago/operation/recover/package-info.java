/// Writes a lost `cluster.json` again from the configuration on the nodes. It changes nothing
/// there, and reads no secret.
package futago.operation.recover;
