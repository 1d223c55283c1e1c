package org.ftqueue.lab.sequencer;

import java.util.Optional;

/** Where a member's own frames come from. */
public interface FrameSource {

    /**
     * The payload of the next frame. Member's thread; must not block.
     *
     * @param evenIfNotFull whether to send what there is, rather than wait until a frame is full: while others of its
     *     frames are on their way, a member does better to wait
     */
    Optional<byte[]> next(boolean evenIfNotFull);
}
