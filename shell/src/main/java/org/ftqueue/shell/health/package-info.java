/**
 * Judges the nodes' answers. {@link org.ftqueue.shell.health.Health#of} is the one function from answers to findings, and
 * {@code status}, {@code cluster health}, {@code doctor}, {@code top} and the prompt only word its result. Nothing here asks
 * a node, reads a clock or prints.
 */
package org.ftqueue.shell.health;
