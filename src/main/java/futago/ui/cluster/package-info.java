/// The page of a running cluster: the live diagram, with events, findings and actions. Entry
/// points: `ClusterModel`, `DiagramModel`, `ClusterView`.
package futago.ui.cluster;
