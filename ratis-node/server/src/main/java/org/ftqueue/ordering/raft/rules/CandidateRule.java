package org.ftqueue.ordering.raft.rules;

import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * Checks that a node leads only a term in which a majority voted for it, and votes once in each term (Raft paper, section 5.2). Leading
 * counts as a vote for itself. Thread-safe.
 */
final class CandidateRule {
    private static final int REMEMBERED_TERMS = 1_024;

    private final Consumer<String> violations;
    private final NavigableMap<Long, Term> terms = new TreeMap<>();

    private static final class Term {
        final Set<String> votesFrom = new TreeSet<>();
        final Set<String> votedFor = new TreeSet<>();
        boolean led;
    }

    CandidateRule(Consumer<String> violations) {
        this.violations = violations;
    }

    /** Records a vote that the node has received. */
    synchronized void received(long term, String voter) {
        term(term).votesFrom.add(voter);
    }

    /** Records and checks a vote that the node has given. */
    synchronized void granted(long term, String candidate) {
        Set<String> candidates = term(term).votedFor;
        if (candidates.add(candidate) && candidates.size() > 1) {
            violations.accept("it voted for " + candidates + " in term " + term);
        }
    }

    /**
     * Checks the votes, the first time that the node is seen to lead this term.
     *
     * @param oldMembers the other half of a joint configuration; otherwise empty
     */
    synchronized void leads(long term, String self, Set<String> members, Set<String> oldMembers) {
        Term seen = term(term);
        if (seen.led) {
            return;
        }
        seen.led = true;
        seen.votesFrom.add(self);
        granted(term, self);
        boolean addsSecondNode = oldMembers.equals(Set.of(self)) && members.contains(self) && members.size() == 2;
        for (Set<String> half : addsSecondNode ? List.of(oldMembers) : List.of(members, oldMembers)) {
            Set<String> missing = new TreeSet<>(half);
            missing.removeAll(seen.votesFrom);
            if (!half.isEmpty() && 2 * missing.size() >= half.size()) {
                violations.accept("it leads term " + term + " without the votes of " + missing);
            }
        }
    }

    /** Checks entries that the node sends as the leader of this term. */
    synchronized void sends(long term, List<LogEntryProto> entries) {
        if (!term(term).led) {
            violations.accept("it sends as the leader of term " + term + ", which it has not won");
        }
        entries.stream()
                .filter(entry -> entry.getTerm() > term)
                .findFirst()
                .ifPresent(entry ->
                        violations.accept("it won term " + term + ", and wrote entry " + TermIndex.valueOf(entry)));
    }

    private Term term(long term) {
        Term seen = terms.computeIfAbsent(term, unseen -> new Term());
        if (terms.size() > REMEMBERED_TERMS) {
            terms.pollFirstEntry();
        }
        return seen;
    }
}
