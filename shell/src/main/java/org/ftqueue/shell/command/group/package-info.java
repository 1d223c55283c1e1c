/** The commands that list the groups of a fair queue, and override their limits and priorities. */
package org.ftqueue.shell.command.group;
