/// The Build page: the list of stages, the buttons that run steps, and the nodes' output. Entry
/// points: `WorkModel`, `WorkView`, `RunModel`.
package futago.ui.build;
