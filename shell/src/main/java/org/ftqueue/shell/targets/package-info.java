/**
 * A Raft cluster, a sequencer group or a causal run, as commands see any of them. {@link org.ftqueue.shell.targets.Target} has the members,
 * processes and faults of one on this machine. {@link org.ftqueue.shell.targets.TargetView} has the answers of the members.
 */
package org.ftqueue.shell.targets;
