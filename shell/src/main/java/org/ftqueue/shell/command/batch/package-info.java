/** The commands that open, close, show and remove batches. */
package org.ftqueue.shell.command.batch;
