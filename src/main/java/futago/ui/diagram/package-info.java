/// The live cluster diagram that the Cluster page, the exercises and the talk share.
/// `DiagramBuilder` turns an observation into a `Diagram`, and `DiagramView` draws it.
package futago.ui.diagram;
