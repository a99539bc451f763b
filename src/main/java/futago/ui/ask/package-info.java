/// Questions in the window itself, above what is shown: yes or no, passwords, a host key. Entry
/// types: `Dialogs`, `Logins`. May use: `ui.look`, `command`, `remote`, `remote.ssh`, `site`,
/// `spec`, `text`.
package futago.ui.ask;
