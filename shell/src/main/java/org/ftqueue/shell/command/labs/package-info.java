/**
 * The commands of the labs: the sequencer, the causal store and the clocks. Only the packages below this one import a lab. The rest of the
 * shell reaches them through {@link org.ftqueue.shell.environment.TargetKind#lab}.
 */
package org.ftqueue.shell.command.labs;
