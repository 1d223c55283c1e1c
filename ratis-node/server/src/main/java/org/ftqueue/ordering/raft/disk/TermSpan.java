package org.ftqueue.ordering.raft.disk;

import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * Says that the entries {@code first} to {@code last} of a log are of one term. The term may have further entries before and after them.
 *
 * @param leader identifies the process that led the term; 0 if unknown. A node that has forgotten its vote can elect a second leader
 */
public record TermSpan(long term, long first, long last, long leader) {
    /** Returns the span of one entry whose leader is unknown. */
    public static TermSpan of(TermIndex entry) {
        return new TermSpan(entry.getTerm(), entry.getIndex(), entry.getIndex(), 0);
    }

    /** Returns the span of one entry. Each process submits its requests under one random client id. */
    public static TermSpan of(LogEntryProto entry) {
        var client = entry.getStateMachineLogEntry().getClientId();
        long leader =
                client.size() < Long.BYTES ? 0 : client.asReadOnlyByteBuffer().getLong();
        return new TermSpan(entry.getTerm(), entry.getIndex(), entry.getIndex(), leader);
    }

    /** Returns whether no log can have both spans: terms never fall along a log, and each has one leader. */
    public boolean contradicts(TermSpan other) {
        if (term == other.term) {
            return leader != 0 && other.leader != 0 && leader != other.leader;
        }
        return term < other.term ? last >= other.first : other.last >= first;
    }

    /** Returns the span that covers this one and another of the same term. */
    public TermSpan union(TermSpan other) {
        return new TermSpan(
                term, Math.min(first, other.first), Math.max(last, other.last), leader == 0 ? other.leader : leader);
    }

    /** Returns the part up to an index that is not below {@link #first}. */
    public TermSpan through(long index) {
        return new TermSpan(term, first, Math.min(last, index), leader);
    }
}
