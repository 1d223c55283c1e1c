package org.ftqueue.lab.sequencer;

import java.io.IOException;

/** A state that is written down piece by piece while it is sent. */
public interface StateSource extends AutoCloseable {
    /** Nothing to write down. */
    StateSource EMPTY = new StateSource() {
        @Override
        public byte[] next() {
            return new byte[0];
        }

        @Override
        public void close() {
            // There is nothing behind it.
        }
    };

    /**
     * The next piece; null while it is not ready, empty once there is none any more. Does not block.
     *
     * @throws IOException if there will be none, though there should be
     */
    byte[] next() throws IOException;

    /** Nobody wants the rest. */
    @Override
    void close();
}
