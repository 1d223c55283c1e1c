/** {@code ftq local}: a cluster of processes on this machine, with faults. The labs share its {@code LocalTree}. */
package org.ftqueue.shell.command.local;
