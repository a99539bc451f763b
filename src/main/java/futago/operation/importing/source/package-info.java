/// What a user can import from: a server's URI or a dump file. Reads the input, and contacts no
/// host. Start with `ImportSource`.
package futago.operation.importing.source;
