/// Practice clusters, simulated or in the lab, with their guest book and exercises.
package futago.practice.workshop;
