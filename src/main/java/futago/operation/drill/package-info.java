/// Drills: faults injected on purpose into a running cluster. The expected outcome is stated first,
/// and a client measures the downtime and any lost rows. Entry points: `Drill` (the list of
/// drills), `DrillRunner`, `DrillResult`, `DrillSeries`, `DrillLog` and `DrillText`.
package futago.operation.drill;
