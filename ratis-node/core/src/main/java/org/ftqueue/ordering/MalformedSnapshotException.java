package org.ftqueue.ordering;

import java.io.IOException;

/** A snapshot cannot be loaded although its checksums match, so its writer or its reader has a bug. */
public final class MalformedSnapshotException extends IOException {
    private static final long serialVersionUID = 1L;

    /** Takes over the message of the reader's exception. */
    public MalformedSnapshotException(IOException cause) {
        super(cause.getMessage(), cause);
    }
}
