/// Quotes SQL, and reads the answers of queries that print JSON.
package futago.cluster.sql;
