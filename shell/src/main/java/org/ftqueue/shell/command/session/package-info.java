/** {@code ftq session}: lists and closes the sessions of clients. */
package org.ftqueue.shell.command.session;
