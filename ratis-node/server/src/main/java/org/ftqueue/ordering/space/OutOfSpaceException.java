package org.ftqueue.ordering.space;

import java.io.IOException;

/** A snapshot does not fit the disk now; it can be written when there is room again. */
public final class OutOfSpaceException extends IOException {
    private static final long serialVersionUID = 1;

    public OutOfSpaceException(String message) {
        super(message);
    }
}
