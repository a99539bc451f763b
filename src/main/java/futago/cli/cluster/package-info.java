/// The commands for a running cluster, such as status, switchover and the other actions, probe and
/// report. Start with `StatusCommand` and `ActionSubcommands`.
package futago.cli.cluster;
