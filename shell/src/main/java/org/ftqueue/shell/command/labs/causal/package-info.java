/** {@code ftq causal}: data centres that show an effect after its cause, their links and their records. */
package org.ftqueue.shell.command.labs.causal;
