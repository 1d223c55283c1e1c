/** {@code ftq queue import}: checks a file into a spool, and pushes that in transactions which a key makes repeatable. */
package org.ftqueue.shell.command.queue.load;
