package futago.cluster.client;

import futago.command.Secret;

/// The credentials of a probe.
///
/// @param role the PostgreSQL role
/// @param password the role's password
record ProbeLogin(String role, Secret password) {
  static ProbeLogin superuser(Secret password) {
    return new ProbeLogin("postgres", password);
  }

  /// Whether the role can create the probe table. From PostgreSQL 15, ordinary roles cannot create
  /// tables in `public`.
  boolean canCreateTable() {
    return role.equals("postgres");
  }
}
