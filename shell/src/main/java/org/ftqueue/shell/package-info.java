/**
 * The command line {@code ftq}. {@link org.ftqueue.shell.Ftq} starts it; {@code command} is the tree of commands, a folder
 * for each group, and {@code invocation} what all of them are made of. {@code repl} reads lines, {@code interactive} reads
 * them from a terminal, {@code render} prints results, {@code local} runs the nodes of a cluster on this machine,
 * {@code health} judges the nodes' answers, {@code environment} is the world outside as all of them see it.
 */
package org.ftqueue.shell;
