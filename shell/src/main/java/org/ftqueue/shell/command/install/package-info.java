/** {@code ftq init} and {@code ftq node install}: the files with which a cluster on several machines is set up. */
package org.ftqueue.shell.command.install;
