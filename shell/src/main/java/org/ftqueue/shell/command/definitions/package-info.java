/** {@code ftq definitions}: compares a file with a cluster, and applies the difference with ordinary commands. */
package org.ftqueue.shell.command.definitions;
