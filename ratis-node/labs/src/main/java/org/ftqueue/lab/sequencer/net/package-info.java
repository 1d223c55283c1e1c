/** The UDP sockets of a sequencer member, and the loss, duplication and delay that experiments add. */
package org.ftqueue.lab.sequencer.net;
