/** Retries dead letters with new bodies, for {@code ftq queue retry} and {@code ftq queue import --retry}. */
package org.ftqueue.shell.command.queue.repair;
