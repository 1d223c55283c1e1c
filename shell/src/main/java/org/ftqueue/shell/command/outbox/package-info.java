/** {@code ftq outbox}: the tables of the outbox, and its relay as a process. */
package org.ftqueue.shell.command.outbox;
