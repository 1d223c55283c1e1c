/** Total order over UDP by a rotating sequencer: a pure core, and the member that joins it to sockets and state. */
package org.ftqueue.lab.sequencer;
