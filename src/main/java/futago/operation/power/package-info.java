/// Stops the whole cluster for a planned power cut, and starts it again. A stop leaves nothing in
/// effect that outlasts a reboot, so the cluster starts without help when the power returns.
package futago.operation.power;
