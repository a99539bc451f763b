package futago.ui.settings;

/// A part of the form whose fields can be out of sight.
interface Hideable {
  /// Makes the fields visible, so that one of them can get the focus.
  void reveal();
}
