package org.ftqueue.lab.causal.node;

import java.util.function.Consumer;
import org.ftqueue.internal.env.Connection;
import org.ftqueue.internal.wire.FrameAssembler;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;

/** The frames of what arrives on one connection. Not safe for use by two threads. */
final class FrameStream {
    private final FrameAssembler assembler = new FrameAssembler();

    /** @throws WireException if the bytes cannot be frames; the connection must be closed then */
    void received(Connection.Received bytes, Consumer<WireReader> frames) {
        byte[] target = assembler.room(bytes.count());
        bytes.copyTo(target, assembler.writeAt());
        assembler.added(bytes.count());
        assembler.drain(frames);
    }

    /** How many bytes are kept of a frame that is not complete. */
    int unfinishedBytes() {
        return assembler.unfinishedBytes();
    }

    /** Gives back what is kept; the stream cannot go on then. */
    void clear() {
        assembler.clear();
    }
}
