/// The commands that describe, build or remove a cluster: init, schema, plan, check, apply, remove
/// and demo. Start with `ApplyCommand`.
package futago.cli.build;
