package org.ftqueue.ordering.raft.transfer;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.SearchResult;
import org.ftqueue.ordering.raft.chunk.ChunkStore;

/** Has every member look for a chunk now. The chunk is absent only if each of them says so. Thread-safe. */
record ClusterSearch(Peers peers, ChunkStore store) {
    /** Short, so that the operator hears of a silent member before the request's deadline. */
    private static final int TIMEOUT_MILLIS = 3_000;

    private static final int MOST_REASON_BYTES = 200;

    /** Returns the first copy, or else the first reason why a member may have one, with that member's name. Blocks. */
    SearchResult search(ChunkName name) {
        List<RaftPeer> members = peers.members();
        SearchResult result = members.isEmpty()
                ? new SearchResult.Undecided("any node may have it, since the leader is stopping; try again")
                : new SearchResult.Absent();
        for (RaftPeer member : members) {
            SearchResult answer = member.getId().equals(peers.self()) ? here(name) : ask(member, name);
            if (answer instanceof SearchResult.Found) {
                return answer;
            } else if (answer instanceof SearchResult.Undecided undecided && result instanceof SearchResult.Absent) {
                result =
                        new SearchResult.Undecided("node " + member.getId() + " may have it, since " + undecided.why());
            }
        }
        return result;
    }

    private SearchResult here(ChunkName name) {
        try {
            return store.search(name);
        } catch (InterruptedIOException slow) {
            return new SearchResult.Undecided("its disk does not answer; check that disk");
        }
    }

    private SearchResult ask(RaftPeer member, ChunkName name) {
        try {
            ByteString answer = peers.call(member, Messages.encode(new Messages.Fetch(List.of(name))), TIMEOUT_MILLIS);
            if (answer.equals(ChunkServer.NO_COPY)) {
                return new SearchResult.Absent();
            } else if (answer.startsWith(ChunkServer.NO_COPY)) {
                return new SearchResult.Undecided(answer.substring(1, Math.min(answer.size(), MOST_REASON_BYTES))
                        .toStringUtf8());
            }
            return new SearchResult.Found(
                    ChunkFetcher.decode(answer, List.of(name)).get(0));
        } catch (IOException | RuntimeException silentOrRefused) {
            return new SearchResult.Undecided(
                    "it does not answer; start that node, or remove it with 'ftq cluster remove' if its data is gone");
        }
    }
}
