package org.ftqueue.ordering.raft.guard;

import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.function.CheckedSupplier;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.observe.EventLog;
import org.ftqueue.ordering.raft.disk.CommitsFile;
import org.ftqueue.ordering.raft.disk.RaftDirectory;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a member whose disk is an older copy from deciding an election. A node commits only entries that it has fsynced, and leaders tell
 * all members how far each has committed. So a member whose log ends before that has lost entries. This node does not vote for it, and
 * counts its vote only if all members vote for this node. Thread-safe.
 */
public final class OlderCopies {
    private final EventLog events;

    /** By Raft id, which has the incarnation. Null until the file is read. Guarded by this, as the next two. */
    private @Nullable Map<String, Long> commits;

    /** The last answer of each member to a request of this node. */
    private final Map<String, Answer> answers = new HashMap<>();

    private final Map<String, Long> reported = new HashMap<>();

    /** Confined to the thread that calls {@link #store}, as the next one. */
    private Map<String, Long> stored = Map.of();

    private boolean hasWarnedOfFile;

    private record Answer(long term, boolean preVote, boolean granted) {}

    public OlderCopies(EventLog events) {
        this.events = events;
    }

    /** Writes what this node knows, if that has changed. One thread at a time. */
    public void store(RaftServer.Division division) {
        try {
            Map<String, Long> known = known(division);
            if (!known.equals(stored)) {
                CommitsFile.write(directory(division), known);
                stored = known;
            }
        } catch (IOException failed) {
            if (!hasWarnedOfFile) {
                events.warning("cannot write " + directory(division).commits() + ": " + failed
                        + "; until it can, this node does not recognise an older copy of a disk after a restart");
            }
            hasWarnedOfFile = true;
        }
    }

    private Map<String, Long> known(RaftServer.Division division) {
        Collection<CommitInfoProto> heard = division.getCommitInfos();
        List<String> others = others(division);
        synchronized (this) {
            if (commits == null) {
                commits = new TreeMap<>(CommitsFile.read(directory(division)));
            }
            for (CommitInfoProto member : heard) {
                commits.merge(member.getServer().getId().toStringUtf8(), member.getCommitIndex(), Math::max);
            }
            commits.keySet().retainAll(others);
            return new TreeMap<>(commits);
        }
    }

    private static List<String> others(RaftServer.Division division) {
        return division.getRaftConf().getAllPeers().stream()
                .filter(peer -> !peer.getId().equals(division.getId()))
                .map(peer -> peer.getId().toString())
                .toList();
    }

    private static RaftDirectory directory(RaftServer.Division division) {
        return new RaftDirectory(
                division.getRaftStorage().getStorageDir().getRoot().toPath());
    }

    /** Throws if the request for a vote must not reach Ratis. */
    void admit(RaftServer.Division division, RequestVoteRequestProto request) throws IOException {
        String candidate = request.getServerRequest().getRequestorId().toStringUtf8();
        if (hasForgotten(division, candidate, request.getCandidateLastEntry())) {
            throw new IOException(candidate + " lacks entries that it had committed");
        }
    }

    /** Asks for a vote or a pre-vote, and returns the reply as Ratis must count it. Blocks. */
    RequestVoteReplyProto ask(
            RaftServer.Division division,
            RequestVoteRequestProto request,
            CheckedSupplier<RequestVoteReplyProto, IOException> send)
            throws IOException, InterruptedException {
        String voter = request.getServerRequest().getReplyId().toStringUtf8();
        boolean granted = false;
        RequestVoteReplyProto reply;
        synchronized (this) {
            answers.remove(voter);
        }
        try {
            reply = send.get();
            granted = reply.getServerReply().getSuccess();
        } finally {
            answered(voter, new Answer(request.getCandidateTerm(), request.getPreVote(), granted));
        }
        if (!granted || !hasForgotten(division, voter, reply.getLastEntry()) || allVote(division, request)) {
            return reply;
        }
        RequestVoteReplyProto.Builder uncounted = reply.toBuilder();
        uncounted.getServerReplyBuilder().setSuccess(false);
        return uncounted.build();
    }

    private synchronized void answered(String voter, Answer answer) {
        answers.put(voter, answer);
        notifyAll();
    }

    /** Waits for the other answers of this round, at most for an election timeout. */
    private boolean allVote(RaftServer.Division division, RequestVoteRequestProto request) throws InterruptedException {
        Answer yes = new Answer(request.getCandidateTerm(), request.getPreVote(), true);
        Answer no = new Answer(request.getCandidateTerm(), request.getPreVote(), false);
        List<String> others = others(division);
        long endNanos = Clock.system().monotonicNanos()
                + TimeUnit.MILLISECONDS.toNanos(division.properties().minRpcTimeoutMs());
        synchronized (this) {
            while (!others.stream().map(answers::get).allMatch(yes::equals)) {
                long leftNanos = endNanos - Clock.system().monotonicNanos();
                if (leftNanos <= 0 || others.stream().map(answers::get).anyMatch(no::equals)) {
                    return false;
                }
                TimeUnit.NANOSECONDS.timedWait(this, leftNanos);
            }
            return true;
        }
    }

    /** Ratis gives the index 0 to a member of which it knows nothing. */
    private boolean hasForgotten(RaftServer.Division division, String member, TermIndexProto last) {
        long committed = known(division).getOrDefault(member, 0L);
        boolean forgotten = committed > 0 && last.getIndex() < committed;
        if (forgotten && isNews(member, committed)) {
            events.warning("node " + member + " had committed entry " + committed + ", and its log now ends at "
                    + last.getIndex() + ", as on an older copy of its disk; it decides no election, so start all"
                    + " other members. If none has these entries, use 'ftq recover'");
        }
        return forgotten;
    }

    private synchronized boolean isNews(String member, long committed) {
        return !Objects.equals(reported.put(member, committed), committed);
    }
}
