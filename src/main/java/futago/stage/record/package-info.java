/// The steps for the witness's record of who has the current data. They form no stage of their own:
/// the plans put them between the steps of the others.
package futago.stage.record;
