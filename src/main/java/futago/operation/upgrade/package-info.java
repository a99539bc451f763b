/// Upgrades PostgreSQL to another major version with `pg_upgrade`, and goes back.
package futago.operation.upgrade;
