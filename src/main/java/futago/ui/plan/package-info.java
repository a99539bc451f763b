/// Runs and shows any operation in the GUI. Start with `OperationModel` and `OperationPanel`.
package futago.ui.plan;
