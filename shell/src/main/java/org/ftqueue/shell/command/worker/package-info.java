/** {@code ftq worker}: lists the workers that are connected to the cluster. */
package org.ftqueue.shell.command.worker;
