package org.ftqueue.internal.wire.datagram;

/**
 * Names one frame for ever.
 *
 * @param client   random, chosen by the client process when it starts; 0 is the group itself
 * @param sequence 1, 2, 3 … in the order in which the client wants its frames delivered
 */
public record FrameId(long client, long sequence) {
    /** The client id of what every member has in hand from the start: the founding. */
    public static final long GROUP = 0;

    public FrameId {
        if (sequence < 1) {
            throw new IllegalArgumentException("frames are numbered from 1, not " + sequence);
        }
    }

    @Override
    public String toString() {
        return Long.toHexString(client) + "/" + sequence;
    }
}
