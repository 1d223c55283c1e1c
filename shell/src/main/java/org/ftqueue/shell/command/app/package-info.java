/** {@code app} and {@code run}: the user's programs in a script or at the prompt. */
package org.ftqueue.shell.command.app;
