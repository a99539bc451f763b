/// Changes databases, logins and sessions with SQL, dumps a database, and finishes a table restore.
/// Each operation decides from the catalog alone, so it also works on objects that were made by
/// hand.
package futago.operation.database;
