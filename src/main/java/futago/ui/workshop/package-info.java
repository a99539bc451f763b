/// The SQL panel, the exercises and the practice lab in the GUI.
package futago.ui.workshop;
