/** Runs on the user's machine to make the CDS archive. */
package org.ftqueue.shell.training;
