/** {@code ftq clocks}: runs, experiments and sweeps of the lab for Lamport clocks. */
package org.ftqueue.shell.command.labs.clocks;
