/**
 * A group of the real core in virtual time, deterministic by its seed. {@code Conditions} is what a seed draws,
 * {@code Simulation} the run, {@code Member} and {@code Client} who takes part; {@code AgreedOrder}, {@code KeptFrames},
 * {@code Replies}, {@code Repairs}, {@code Bounds} and {@code QueueHistory} hold what must be true.
 */
package org.ftqueue.lab.sequencer.sim;
