/// Builds and removes a cluster. `Site` inspects the hosts, `Plans` lists the stages, and `Apply`
/// and `Remove` are the operations. The other classes resolve the secrets that a build needs.
package futago.operation.build;
