/// The commands that run an operation on an existing cluster, such as `switchover`, `update` and
/// `restore`. Each one turns its options into an operation for `OperationRunner`.
package futago.cli.operations;
