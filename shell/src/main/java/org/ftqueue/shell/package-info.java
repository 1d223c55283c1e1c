/**
 * The command line {@code ftq}, which {@link org.ftqueue.shell.Ftq} starts.
 *
 * <ul>
 *   <li>{@code command} is the tree of commands, with a folder for each group. Only {@code command.labs} imports a lab.
 *   <li>{@code invocation} is what all commands are made of, and {@code environment} is the world outside as they see it.
 *   <li>{@code targets} shows a cluster, a sequencer group and a causal run alike; {@code local} runs their processes on this machine.
 *   <li>{@code health} judges the answers of a cluster's nodes.
 *   <li>{@code repl} reads lines, {@code interactive} reads them from a terminal, and {@code render} prints results.
 * </ul>
 */
package org.ftqueue.shell;
