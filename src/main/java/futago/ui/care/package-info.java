/// What a cluster needs besides being watched: how applications reach it, its alerts, its
/// protection, its settings. Entry types: `CareView`, `UseItNow`. May use: `ui.look`, `cluster`,
/// `report`, `spec`, `text`.
package futago.ui.care;
