/// The diagnostic bundle for a bug report.
package futago.report.bundle;
