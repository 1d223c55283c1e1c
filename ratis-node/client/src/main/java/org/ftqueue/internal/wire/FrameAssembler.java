package org.ftqueue.internal.wire;

import java.util.Arrays;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * Cuts a byte stream into frames. Feed it with {@link #room} and {@link #added}, take frames with {@link #drain}. Keeps
 * at most one unfinished frame of {@link FrameCodec#MAX_FRAME_BYTES}; memory for a long frame is taken as its bytes
 * arrive, not when its length does, and none is kept between frames. Not safe for use by two threads.
 */
public final class FrameAssembler {
    private final CRC32C crc = new CRC32C();
    private byte[] bytes = SpareArrays.NONE;
    private int start;
    private int end;

    /**
     * Makes room for {@code count} more bytes.
     *
     * @return the array to write them to, from {@link #writeAt()} on
     */
    public byte[] room(int count) {
        if (end + count > bytes.length) {
            int pending = end - start;
            byte[] target = pending + count > bytes.length
                    ? SpareArrays.take(
                            Math.max(pending + count, Math.min(2 * bytes.length, 4 + FrameCodec.MAX_FRAME_BYTES)))
                    : bytes;
            System.arraycopy(bytes, start, target, 0, pending);
            if (target != bytes) {
                SpareArrays.giveBack(bytes);
                bytes = target;
            }
            start = 0;
            end = pending;
        }
        return bytes;
    }

    /** How many bytes are kept of a frame that is not complete; after {@link #drain}. */
    public int unfinishedBytes() {
        return end - start;
    }

    /** Returns the length that the incomplete frame announces, or 0 if that has not arrived; after {@link #drain}. */
    public int announcedBytes() {
        return end - start < 4 ? 0 : WireReader.i32(bytes, start);
    }

    /** What it holds, used or not. */
    int capacity() {
        return bytes.length;
    }

    /** Gives back what is kept; the stream cannot go on then. */
    public void clear() {
        bytes = SpareArrays.NONE;
        start = 0;
        end = 0;
    }

    public int writeAt() {
        return end;
    }

    /** Tells that {@code count} bytes were written. */
    public void added(int count) {
        end += count;
    }

    /**
     * Hands every complete frame to {@code frames}: type and body, CRC32C checked. The reader is valid only during the
     * call.
     *
     * @throws WireException if the stream cannot be frames of this protocol; the connection must be closed then
     */
    public void drain(Consumer<WireReader> frames) {
        while (end - start >= 4) {
            int length = WireReader.i32(bytes, start);
            if (length < FrameCodec.HEADER_BYTES - 4 || length > FrameCodec.MAX_FRAME_BYTES) {
                throw new WireException("frame length is " + Integer.toUnsignedString(length) + ", "
                        + (FrameCodec.HEADER_BYTES - 4) + " to " + FrameCodec.MAX_FRAME_BYTES + " is allowed");
            }
            if (end - start - 4 < length) {
                break;
            }
            int body = start + 8;
            int bodyLength = length - 4;
            crc.reset();
            crc.update(bytes, body, bodyLength);
            if ((int) crc.getValue() != WireReader.i32(bytes, start + 4)) {
                throw new WireException("frame is damaged: its CRC32C does not match");
            }
            start += 4 + length;
            frames.accept(new WireReader(bytes, body, bodyLength));
        }
        int pending = end - start;
        // A peer that sends a few bytes of a frame must not hold much more than those, nor make this copy them each
        // time.
        if (pending <= bytes.length / 4) {
            byte[] used = bytes;
            bytes = pending == 0 ? SpareArrays.NONE : Arrays.copyOfRange(used, start, start + 2 * pending);
            start = 0;
            end = pending;
            SpareArrays.giveBack(used);
        }
    }
}
