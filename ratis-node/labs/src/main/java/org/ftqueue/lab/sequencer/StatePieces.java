package org.ftqueue.lab.sequencer;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.ordering.ReplicatedStateMachine;

/**
 * Writes a frozen state down on a thread of its own, no faster than it is sent: a large state must not stand in memory twice,
 * for a member that ran out of it would take its group along.
 */
final class StatePieces implements StateSource {
    static final int MOST_PIECES = 64;

    private static final int PIECE_BYTES = 16 << 10;

    private final BlockingQueue<byte[]> pieces = new ArrayBlockingQueue<>(MOST_PIECES);
    private final Runnable arrived;
    private final Thread writer;
    private volatile Exception broken;

    /** @param arrived called when there is a new piece; must not block */
    StatePieces(ReplicatedStateMachine.Frozen state, Runnable arrived) {
        this.arrived = arrived;
        this.writer = DaemonThreads.unstarted("state-writer", () -> write(state));
        writer.start();
    }

    private void write(ReplicatedStateMachine.Frozen state) {
        // Never closed: after an interrupt that would flush again, and wait for ever for somebody to take it.
        OutputStream out = new BufferedOutputStream(new Cutter(), PIECE_BYTES);
        try {
            state.writeTo(out);
            out.flush();
            put(new byte[0]);
        } catch (IOException | RuntimeException e) {
            broken = e;
            arrived.run();
        }
    }

    private final class Cutter extends OutputStream {
        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int count) throws IOException {
            for (int at = offset; at < offset + count; at += PIECE_BYTES) {
                put(Arrays.copyOfRange(bytes, at, Math.min(at + PIECE_BYTES, offset + count)));
            }
        }
    }

    private void put(byte[] piece) throws IOException {
        try {
            pieces.put(piece);
        } catch (InterruptedException nobodyWantsIt) {
            throw new InterruptedIOException();
        }
        arrived.run();
    }

    @Override
    public byte[] next() throws IOException {
        if (broken != null) {
            throw new IOException("the state cannot be serialized: " + broken.getMessage(), broken);
        }
        return pieces.poll();
    }

    @Override
    public void close() {
        writer.interrupt();
    }
}
