/// The paths, commands and output codes of the programs that stay on the nodes, such as
/// `futago-backup`.
package futago.platform.program;
