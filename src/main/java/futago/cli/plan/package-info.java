/// Shows, confirms and runs any operation on the command line. Start with `OperationRunner`.
package futago.cli.plan;
