package org.ftqueue.ordering.raft.rules;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * Checks that each configuration that this node writes as a leader adds or removes at most one member (Ongaro's thesis, section 4.1).
 * Entries of other leaders are not judged: releases up to 0.3.0 swap two nodes in one change, and this node may finish that. Thread-safe.
 */
final class ConfigurationRule {
    private final Consumer<String> violations;

    /** The newest members that the node has sent in {@link #term}, or found at its start. */
    private Set<String> newest = Set.of();

    private long newestIndex;
    private long term = -1;

    ConfigurationRule(Consumer<String> violations) {
        this.violations = violations;
    }

    /** Records the members, or the new half of a joint configuration, the first time that the node is seen to lead this term. */
    synchronized void leads(long leaderTerm, long index, Set<String> members) {
        if (leaderTerm > term) {
            term = leaderTerm;
            newest = members;
            newestIndex = index;
        }
    }

    /** Checks entries that the node sends. */
    synchronized void sends(List<LogEntryProto> entries) {
        for (LogEntryProto entry : entries) {
            if (entry.hasConfigurationEntry() && entry.getTerm() == term && entry.getIndex() > newestIndex) {
                Set<String> before = newest;
                Set<String> after = entry.getConfigurationEntry().getPeersList().stream()
                        .map(peer -> peer.getId().toStringUtf8())
                        .collect(Collectors.toSet());
                newest = after;
                newestIndex = entry.getIndex();
                long staying = before.stream().filter(after::contains).count();
                if ((before.size() - staying) + (after.size() - staying) > 1) {
                    violations.accept("its entry " + TermIndex.valueOf(entry) + " changes more than one member: "
                            + new TreeSet<>(before) + " become " + new TreeSet<>(after));
                }
            }
        }
    }
}
