/// Slides: selection, rendering, and syntax highlighting of commands, files and spec values. Entry
/// points: `SlideModel`, `SlideView`.
package futago.ui.slide;
