/** {@code ftq load}: the commands that start, await and judge the load of a fault test. */
package org.ftqueue.shell.command.load;
