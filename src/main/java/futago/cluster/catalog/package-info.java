/// Reads databases, logins, restored tables and activity from the running PostgreSQL, whose catalog
/// is the only record of them. The queries are in `installer-resources/databases`.
package futago.cluster.catalog;
