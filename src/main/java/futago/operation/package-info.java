/// What all operations share, independent of the front end. An `Operation` turns a `ClusterContext`
/// into a `Proposal`, and an `OperationRun` executes it on the engine.
package futago.operation;
