/**
 * The parts of {@code chaos}. {@link org.ftqueue.shell.command.chaos.ChaosPlan} turns a seed into the lines of a script, without a clock or
 * a cluster. {@link org.ftqueue.shell.command.chaos.ChaosRun} runs those lines as commands.
 */
package org.ftqueue.shell.command.chaos;
