package org.ftqueue.ordering.raft.rules;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * Checks that a node acknowledges no entry in an old term. Replies on different threads can overtake each other, so their order proves
 * nothing. A term counts as old if the node named a later one before the entry arrived, or before it was on disk. Thread-safe.
 */
final class TermRule {
    private final Consumer<String> violations;

    /** Unanswered requests whose entries no later leader can have removed from the log. */
    private final Set<Append> watched = new HashSet<>();

    private long announcedTerm;
    private long newestLeaderTerm;

    /** One request with entries. */
    static final class Append {
        private final long term;
        private final TermIndex last;
        private boolean outdated;

        private Append(long term, TermIndex last) {
            this.term = term;
            this.last = last;
        }
    }

    TermRule(Consumer<String> violations) {
        this.violations = violations;
    }

    /** Records a request before the node handles it. Pass the result to {@link #answered}. */
    synchronized Append arrived(long term, TermIndex last) {
        logMayShrink(term);
        Append append = new Append(term, last);
        append.outdated = term < announcedTerm;
        if (term == newestLeaderTerm) {
            watched.add(append);
        }
        return append;
    }

    /** Records that the leader of this term may truncate the log. The flush index then says nothing about earlier requests. */
    synchronized void logMayShrink(long term) {
        newestLeaderTerm = Math.max(newestLeaderTerm, term);
        watched.removeIf(append -> append.term < term);
    }

    /**
     * Records the term in a reply of the node.
     *
     * @param flushIndex returns the index of the last entry on disk, without blocking
     */
    synchronized void announced(long term, LongSupplier flushIndex) {
        announcedTerm = Math.max(announcedTerm, term);
        for (Append append : watched) {
            append.outdated |= append.term < term && append.last.getIndex() > flushIndex.getAsLong();
        }
    }

    /** Checks the reply to a request. */
    synchronized void answered(Append append, boolean acknowledged) {
        watched.remove(append);
        if (acknowledged && append.outdated) {
            violations.accept("it acknowledged entry " + append.last + " in term " + append.term
                    + ", after it had reached term " + announcedTerm);
        }
    }
}
