package org.ftqueue.ordering.raft.rules;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a node does not both acknowledge an entry and vote, in a later term, for a candidate whose log is behind that entry
 * (Raft paper, section 5.4.1). The order of the two replies does not matter. Thread-safe.
 */
final class VoteRule {
    private static final int REMEMBERED_TERMS = 64;

    private final Consumer<String> violations;
    private final NavigableMap<Long, Term> terms = new TreeMap<>();

    /** What the node saw and said in one term; a field is null until that happens. */
    private static final class Term {
        /** The earliest end of what the leader sent. The leader may have truncated the log to this point. */
        @Nullable
        TermIndex offered;

        /** The last entry that the node acknowledged. */
        @Nullable
        TermIndex acknowledged;

        /** The end of the log of the candidate that got the node's vote. */
        @Nullable
        TermIndex candidate;
    }

    VoteRule(Consumer<String> violations) {
        this.violations = violations;
    }

    /** Records entries or a snapshot of a leader, before the node handles them. */
    synchronized void offered(long term, TermIndex last) {
        Term seen = term(term);
        seen.offered = earlier(last, seen.offered);
    }

    /** Records and checks an acknowledgement of all entries up to {@code last}. */
    synchronized void acknowledged(long term, TermIndex last) {
        Term seen = term(term);
        if (seen.acknowledged == null || last.compareTo(seen.acknowledged) > 0) {
            seen.acknowledged = last;
            checkVotesAfter(term, last);
        }
    }

    /** Records and checks a vote for a candidate whose log ends at {@code last}. */
    synchronized void granted(long term, TermIndex last) {
        term(term).candidate = last;
        terms.headMap(term).forEach((earlier, seen) -> {
            if (seen.acknowledged != null) {
                checkVotesAfter(earlier, seen.acknowledged);
            }
        });
    }

    private void checkVotesAfter(long term, TermIndex acknowledged) {
        TermIndex kept = acknowledged;
        for (Map.Entry<Long, Term> later : terms.tailMap(term, false).entrySet()) {
            kept = earlier(kept, later.getValue().offered);
            TermIndex candidate = later.getValue().candidate;
            if (candidate != null && candidate.compareTo(kept) < 0) {
                violations.accept("it acknowledged entry " + acknowledged + " in term " + term + ", and voted in term "
                        + later.getKey() + " for a log that ends at " + candidate);
            }
        }
    }

    private Term term(long term) {
        Term seen = terms.computeIfAbsent(term, unseen -> new Term());
        if (terms.size() > REMEMBERED_TERMS) {
            terms.pollFirstEntry();
        }
        return seen;
    }

    private static TermIndex earlier(TermIndex one, @Nullable TermIndex other) {
        return other == null || one.compareTo(other) <= 0 ? one : other;
    }
}
