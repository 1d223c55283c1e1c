package org.ftqueue.ordering.raft.guard;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.ftqueue.observe.EventLog;
import org.ftqueue.ordering.raft.disk.ForgottenMark;
import org.ftqueue.ordering.raft.disk.RaftDirectory;
import org.ftqueue.ordering.raft.disk.TermSpan;
import org.ftqueue.ordering.raft.disk.TermsFile;
import org.ftqueue.ordering.raft.rpc.RequestHeader;

/**
 * Keeps a leader from replacing entries that this node has applied. Raft elects such a leader only if a node has lost what it had
 * acknowledged, for example to a restored disk image. Thread-safe.
 *
 * <p>The node halts if the leader has committed something else, which no delayed request and no deposed leader can feign. Entries that
 * are not committed yet are only refused: after a power cut, this node may have forgotten the term that deposed their leader.
 */
public final class ForkGuard {
    private final AppliedTerms applied;
    private final Consumer<String> halt;
    private final EventLog events;

    /** The term of the first leader whose uncommitted entries were refused; -1 if there is none. */
    private final AtomicLong refusedTerm = new AtomicLong(-1);

    private volatile boolean halted;
    private volatile LeaderTerms heard = new LeaderTerms(-1, List.of());

    /** What the leader of a term has applied. */
    private record LeaderTerms(long term, List<TermSpan> spans) {}

    /** Creates the guard of one server. {@code halt} gets one line for the operator, and must end the process. */
    public ForkGuard(AppliedTerms applied, Consumer<String> halt, EventLog events) {
        this.applied = applied;
        this.halt = halt;
        this.events = events;
    }

    /** Returns the leader's request with its applied terms, by which a follower sees a fork also where both logs are purged. */
    AppendEntriesRequestProto withTerms(AppendEntriesRequestProto request) {
        return request.toBuilder()
                .setServerRequest(
                        RequestHeader.withTerms(request.getServerRequest(), TermsFile.encode(applied.spans())))
                .build();
    }

    /** Throws if the entries or the heartbeat must not reach Ratis. */
    void admit(RaftServer.Division division, AppendEntriesRequestProto request) throws IOException {
        applied.open(division);
        RaftRpcRequestProto header = request.getServerRequest();
        List<TermSpan> committed = TermsFile.decode(RequestHeader.terms(header));
        for (TermSpan span : committed) {
            requireCompatible(division, header, request.getLeaderTerm(), span);
        }
        if (!committed.isEmpty() && request.getLeaderTerm() >= heard.term()) {
            heard = new LeaderTerms(request.getLeaderTerm(), committed);
        }
        if (request.hasPreviousLog()) {
            checkLogged(division, request, TermSpan.of(TermIndex.valueOf(request.getPreviousLog())));
        }
        for (LogEntryProto entry : request.getEntriesList()) {
            checkLogged(division, request, TermSpan.of(entry));
        }
        // Without an answer to its heartbeats, a leader that needs this node for its majority steps down.
        if (halted || request.getLeaderTerm() == refusedTerm.get()) {
            throw refusal(division);
        }
    }

    /** Throws if the part of a snapshot must not reach Ratis. */
    void admit(RaftServer.Division division, InstallSnapshotRequestProto part) throws IOException {
        applied.open(division);
        requireCompatible(division, part.getServerRequest(), part.getLeaderTerm(), end(part));
        if (halted || part.getLeaderTerm() == refusedTerm.get()) {
            throw refusal(division);
        }
    }

    /** Adopts the leader's terms through the end of the snapshot whose last part this was. */
    void installed(InstallSnapshotRequestProto last) {
        TermSpan end = end(last);
        LeaderTerms leader = heard;
        if (leader.term() == last.getLeaderTerm()) {
            leader.spans().stream()
                    .filter(span -> span.first() <= end.last())
                    .forEach(span -> applied.add(span.through(end.last())));
        }
        applied.add(end);
    }

    private static TermSpan end(InstallSnapshotRequestProto part) {
        return TermSpan.of(TermIndex.valueOf(part.getSnapshotChunk().getTermIndex()));
    }

    /** A deposed leader that contradicts this node has the forgotten entries itself. Ratis rejects its request, and then it halts. */
    private void requireCompatible(
            RaftServer.Division division, RaftRpcRequestProto header, long leaderTerm, TermSpan committed)
            throws IOException {
        Optional<TermSpan> own = applied.contradiction(committed);
        if (own.isPresent() && leaderTerm >= division.getInfo().getCurrentTerm()) {
            throw halt(division, header, own.get());
        }
    }

    /** Reads the term last: a newer leader may have committed the span that contradicts, and Ratis then rejects the request. */
    private void checkLogged(RaftServer.Division division, AppendEntriesRequestProto request, TermSpan entry)
            throws IOException {
        Optional<TermSpan> own = applied.contradiction(entry);
        long term = request.getLeaderTerm();
        if (own.isEmpty() || term < division.getInfo().getCurrentTerm()) {
            return;
        }
        if (refusedTerm.compareAndSet(-1, term)) {
            events.warning("node " + division.getId() + " refuses its leader: "
                    + finding(request.getServerRequest(), own.get()));
        }
        // A second such leader shows that no election will bring the entries back.
        if (entry.first() <= ownCommitIndex(request) || term > refusedTerm.get()) {
            throw halt(division, request.getServerRequest(), own.get());
        }
        throw refusal(division);
    }

    /** The other nodes of the list may have committed entries of a newer leader. */
    private static long ownCommitIndex(AppendEntriesRequestProto request) {
        return request.getCommitInfosList().stream()
                .filter(node -> node.getServer()
                        .getId()
                        .equals(request.getServerRequest().getRequestorId()))
                .mapToLong(CommitInfoProto::getCommitIndex)
                .reduce(request.getLeaderCommit(), Math::max);
    }

    private synchronized IOException halt(RaftServer.Division division, RaftRpcRequestProto header, TermSpan own) {
        if (!halted) {
            halted = true;
            RaftDirectory directory = new RaftDirectory(
                    division.getRaftStorage().getStorageDir().getRoot().toPath());
            try {
                TermIndex end = Optional.ofNullable(division.getRaftLog().getLastEntryTermIndex())
                        .orElseGet(division.getStateMachine()::getLastAppliedTermIndex);
                ForgottenMark.write(directory, end.getTerm(), end.getIndex());
            } catch (IOException full) {
                // The next start finds the same contradiction, and halts again.
            }
            halt.accept(finding(header, own) + "; " + ForgottenMark.explanation(directory));
        }
        return refusal(division);
    }

    private static String finding(RaftRpcRequestProto header, TermSpan own) {
        return header.getRequestorId().toStringUtf8() + " leads without entries of term " + own.term()
                + " that this node has applied, up to entry " + own.last();
    }

    private static IOException refusal(RaftServer.Division division) {
        return new IOException(division.getId() + " has applied entries that this leader lacks");
    }
}
