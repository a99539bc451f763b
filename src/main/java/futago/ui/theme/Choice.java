package futago.ui.theme;

/// An entry in the drop-down list of a field.
///
/// @param value such as `eth0`
/// @param detail additional text, such as the size or address
/// @param available whether it can be chosen; a disk in use is still listed, so that it does not
///   seem to be missing
/// @param choose copies the value into the form
public record Choice(String value, String detail, boolean available, Runnable choose) {}
