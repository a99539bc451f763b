/// A database client that measures availability. It writes numbered rows through the virtual IP at
/// a fixed interval, and then reports the acknowledged rows, the lost rows and the downtime. It
/// connects directly or through an SSH tunnel, with its own temporary role. Start with `RowWriter`,
/// `RoleTarget`, `ProbeResult`, `Outages` and `Outage`.
package futago.cluster.client;
