/** Runs a sequencer member as a process, and asks members for their status. */
package org.ftqueue.lab.sequencer.node;
