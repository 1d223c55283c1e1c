package org.apache.ratis.server.impl;

import java.util.List;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.ftqueue.api.NodeId;

/** Drops chosen requests between the Raft servers of this JVM, on either transport. One at a time may be open. */
public final class RaftTraffic implements AutoCloseable {
    private volatile Predicate<Request> drops = request -> false;

    /** A request that truncates the log reaches Ratis twice, and no network lies between the two. */
    private static final ThreadLocal<AppendEntriesRequestProto> PASSED = new ThreadLocal<>();

    /** A configuration entry, by sorted names; {@code previous} is empty unless it is a joint one. */
    public record Members(List<String> current, List<String> previous) {}

    /** A request for a vote, or to append; {@code staging} while the recipient catches up to be added. */
    public record Request(
            NodeId from, NodeId to, boolean vote, boolean staging, int entries, List<Members> configurations) {}

    public RaftTraffic() {
        CodeInjectionForTesting.put(
                RaftServerImpl.REQUEST_VOTE,
                (to, from, arguments) -> pass(new Request(node(from), node(to), true, false, 0, List.of())));
        CodeInjectionForTesting.put(RaftServerImpl.APPEND_ENTRIES, (to, from, arguments) -> {
            AppendEntriesRequestProto append = (AppendEntriesRequestProto) arguments[1];
            List<Members> configurations = append.getEntriesList().stream()
                    .filter(LogEntryProto::hasConfigurationEntry)
                    .map(LogEntryProto::getConfigurationEntry)
                    .map(entry -> new Members(names(entry.getPeersList()), names(entry.getOldPeersList())))
                    .toList();
            if (!append.equals(PASSED.get())) {
                pass(new Request(
                        node(from),
                        node(to),
                        false,
                        append.getInitializing(),
                        append.getEntriesCount(),
                        configurations));
            }
            PASSED.set(append);
            return true;
        });
    }

    /** Replaces the rule. It is asked by several threads. */
    public void drop(Predicate<Request> rule) {
        drops = rule;
    }

    public void heal() {
        drop(request -> false);
    }

    private boolean pass(Request request) {
        if (!request.from().equals(request.to()) && drops.test(request)) {
            throw new Dropped();
        }
        return true;
    }

    private static List<String> names(List<RaftPeerProto> peers) {
        return peers.stream().map(peer -> peer.getId().toStringUtf8()).sorted().toList();
    }

    private static NodeId node(Object peer) {
        return new NodeId(peer.toString().split("\\.")[0]);
    }

    @Override
    public void close() {
        CodeInjectionForTesting.remove(RaftServerImpl.REQUEST_VOTE);
        CodeInjectionForTesting.remove(RaftServerImpl.APPEND_ENTRIES);
    }

    /** Without a stack trace, since Ratis logs each. */
    private static final class Dropped extends RuntimeException {
        private static final long serialVersionUID = 1;

        Dropped() {
            super("dropped by the test", null, false, false);
        }
    }
}
