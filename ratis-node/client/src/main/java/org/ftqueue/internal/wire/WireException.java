package org.ftqueue.internal.wire;

/** Bytes that are not what the protocol says. The message is one line that names the field. */
public final class WireException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** @param message may quote what was read, whose control characters are replaced */
    public WireException(String message) {
        super(OneLine.of(String.valueOf(message)));
    }
}
