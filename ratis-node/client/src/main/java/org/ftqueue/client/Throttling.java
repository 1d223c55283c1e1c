package org.ftqueue.client;

import java.util.regex.Pattern;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;

/**
 * Tells a queue that delivers nothing just now from one that has run out of items. That is read from the rejection's hint, since a worker
 * may lack the right to read the queue. The hint is replicated, so its words are fixed for each level. Thread-safe.
 */
final class Throttling {
    /** Each alternative ends the hint without a quote, so no label can pass for one. */
    private static final Pattern HINT = Pattern.compile("' (has reached its (rate|limit on leased items), [0-9a-z/]+"
            + "|is still searching for an item that no earlier item of its group holds back)$");

    private Throttling() {}

    /** Returns whether a take got nothing because of a rate, a limit on leased items, or a search that goes on. */
    static boolean explains(Outcome outcome) {
        return outcome instanceof Outcome.Rejected rejected
                && rejected.reason() == Reason.QUEUE_EMPTY
                && HINT.matcher(rejected.hint()).find();
    }
}
