/** {@code ftq schedule}: items that the cluster pushes at given times. */
package org.ftqueue.shell.command.schedule;
