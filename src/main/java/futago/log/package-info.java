/// The debug log: stack traces of internal errors and SSH diagnostics, with secrets masked. Begin
/// with `DebugLog`.
package futago.log;
