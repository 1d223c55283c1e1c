package org.ftqueue.statemachine.queue.store;

import org.ftqueue.ordering.ChunkName;

/**
 * A body that is part of a chunk. Commands can keep, move and drop it; one that needs its bytes waits until it is loaded.
 *
 * @param noteBytes the length of the {@link FailureNote} that follows the body; 0 if there is none
 * @param crc       CRC32C of body and note, so that they can be read without the rest of the chunk
 */
public record ColdBody(ChunkName chunk, int offset, int length, int noteBytes, int crc) implements Body {
    /** At level 3, a body that is no longer than this stays in the heap. */
    public static final int SHORT_BYTES = 64;

    /** The name of the chunk is shared with the other bodies in it. */
    private static final int OBJECT_BYTES = 32;

    /** Returns a reference to a part of a chunk whose bytes are at hand. */
    public static ColdBody in(ChunkName chunk, byte[] bytes, int offset, int length, int noteBytes) {
        return new ColdBody(chunk, offset, length, noteBytes, ChunkName.crcOf(bytes, offset, length + noteBytes));
    }

    /** Returns what body and note take of the chunk, which is never 0. */
    public int storedBytes() {
        return length + noteBytes;
    }

    /** Returns whether these are the bytes of body and note. */
    public boolean matches(byte[] bytes) {
        return bytes.length == storedBytes() && ChunkName.crcOf(bytes, 0, bytes.length) == crc;
    }

    @Override
    public boolean isInt() {
        throw notLoaded();
    }

    @Override
    public Body after(int bytes) {
        throw notLoaded();
    }

    @Override
    public Body before(int bytes) {
        throw notLoaded();
    }

    private IllegalStateException notLoaded() {
        return new IllegalStateException("a body of chunk " + chunk + " is used before it is loaded");
    }

    @Override
    public Body retained() {
        return this;
    }

    @Override
    public long heldBytes() {
        return OBJECT_BYTES;
    }
}
