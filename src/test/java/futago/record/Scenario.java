package futago.record;

import java.util.Set;

/// The faults of one search: any number of the `unlimited` ones, and up to `budget` of the
/// `limited` ones. The witness's absence causes up to `promises` promises.
record Scenario(Set<Fault> unlimited, Set<Fault> limited, int budget, int promises) {}
