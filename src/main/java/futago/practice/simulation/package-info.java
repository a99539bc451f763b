/// The interface to the simulated hosts, which are implemented in `src/simulator/java` and shipped
/// in a separate JAR, and the connections to them. Start with `SimulatedHosts`.
package futago.practice.simulation;
