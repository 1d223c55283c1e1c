package org.ftqueue.internal.wire.datagram;

import java.util.Optional;

/** The parts of one answer or frame, in whatever order they come, each once or more often. */
public final class Reassembler {
    private byte[][] parts = new byte[0][];
    private int missing;

    /** Returns the whole if this was the last part that missed. A part that does not go with the first is ignored. */
    public Optional<byte[]> add(int part, int of, byte[] bytes) {
        if (parts.length == 0) {
            parts = new byte[of][];
            missing = of;
        }
        if (of != parts.length || parts[part] != null) {
            return Optional.empty();
        }
        parts[part] = bytes;
        missing--;
        return missing == 0 ? Optional.of(whole()) : Optional.empty();
    }

    private byte[] whole() {
        if (parts.length == 1) {
            return parts[0];
        }
        int length = 0;
        for (byte[] part : parts) {
            length += part.length;
        }
        byte[] whole = new byte[length];
        int at = 0;
        for (byte[] part : parts) {
            System.arraycopy(part, 0, whole, at, part.length);
            at += part.length;
        }
        return whole;
    }
}
