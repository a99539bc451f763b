/// The commands that observe a cluster, such as status, history, probe and report. Start with
/// `StatusCommand`.
package futago.cli.cluster;
