package org.ftqueue.wire;

import java.util.Optional;
import org.ftqueue.api.Label;

/** Names the empty queue in which {@code ftq queue import --key} keeps its progress. See decision 36. */
public final class ImportKeys {
    /** The end of its label. */
    public static final String SUFFIX = ".import-keys";

    private ImportKeys() {}

    /** Returns its label for imports into this queue; empty if that would be too long. */
    public static Optional<Label> of(Label queue) {
        return queue.utf8().length + SUFFIX.length() <= Label.MAX_BYTES
                ? Optional.of(Label.of(queue + SUFFIX))
                : Optional.empty();
    }
}
