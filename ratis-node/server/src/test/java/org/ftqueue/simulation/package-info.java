/**
 * Simulates the whole queue on one thread: three real replicas with the leader's real services, on a simulated log, disk and clock.
 * {@link org.ftqueue.simulation.Conditions} are drawn from a seed, {@link org.ftqueue.simulation.Run} goes through the phases, and
 * {@link org.ftqueue.simulation.Check} lists what must hold.
 */
package org.ftqueue.simulation;
