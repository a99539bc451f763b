package futago.cluster.model;

/// How much of the database's capacity is in use.
///
/// @param databaseBytes the size of all databases
/// @param connections the number of client sessions
/// @param maxConnections the value of `max_connections`
public record Usage(long databaseBytes, int connections, int maxConnections) {}
