/** Reads, checks and writes a file of definitions. Nothing here talks to a cluster. */
package org.ftqueue.shell.command.definitions.file;
