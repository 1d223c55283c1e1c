package org.ftqueue.ordering;

import java.io.IOException;

/** Takes the chunks of a state that is being copied. */
@FunctionalInterface
public interface ChunkSink {

    /**
     * Takes one chunk. May block.
     *
     * @param bytes match the name, and must not change afterwards
     */
    void put(ChunkName name, byte[] bytes) throws IOException;
}
