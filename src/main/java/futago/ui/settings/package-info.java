/// The form for describing a cluster. It validates input with the spec parser while the user types,
/// previews the network, and compares the input with the actual hosts. Entry points:
/// `ConnectModel`, `ConnectView`.
package futago.ui.settings;
