/** {@code ftq sequencer}: members of a group that orders queues over UDP. */
package org.ftqueue.shell.command.labs.sequencer;
