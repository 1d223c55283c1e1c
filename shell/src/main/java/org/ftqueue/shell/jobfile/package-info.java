/** Reads and writes files of jobs, as JSON Lines and CSV. Nothing here talks to a cluster. */
package org.ftqueue.shell.jobfile;
