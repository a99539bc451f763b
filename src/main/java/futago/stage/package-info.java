/// The step builder and the code that the stages share. Start with `StepBuilder`. The class `Plans`
/// in the `site` package puts the stages in order.
package futago.stage;
