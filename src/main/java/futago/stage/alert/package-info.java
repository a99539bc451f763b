/// Alerts: setting them up ([AlertSteps]), and the exporters for Prometheus ([Exporters]). The work
/// on the nodes is done by the program in `installer-resources/alert`.
package futago.stage.alert;
