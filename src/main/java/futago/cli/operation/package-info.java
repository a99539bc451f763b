/// Runs any operation or plan from the command line. Start with `OperationRunner`.
package futago.cli.operation;
