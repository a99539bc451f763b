/// Where the window begins: the clusters that it knows, each with its state, and the ways in. Entry
/// types: `HomeModel`, `HomeView`, `Shelf`. May use: `ui.look`, `computer`, `cluster`, `engine`,
/// `spec`, `text`.
package futago.ui.home;
