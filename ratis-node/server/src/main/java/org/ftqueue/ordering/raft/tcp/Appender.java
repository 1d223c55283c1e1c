package org.ftqueue.ordering.raft.tcp;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppenderBase;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.util.Timestamp;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.ordering.raft.guard.CacheEviction;
import org.ftqueue.ordering.raft.guard.CatchUp;
import org.ftqueue.ordering.raft.guard.FollowerMemory;
import org.ftqueue.ordering.raft.guard.IgnoredTerm;
import org.ftqueue.ordering.raft.guard.PeerServices;
import org.ftqueue.ordering.raft.guard.SnapshotParts;
import org.ftqueue.ordering.raft.rpc.RecipientCheck;
import org.ftqueue.ordering.space.LogBudget;

/**
 * Brings the log of a leader to one follower, on a thread of its own: all that is new in one call, and what has come
 * meanwhile in the next. For a near follower this thread reads the reply itself, which saves waking another. For a far one it sends
 * further calls without waiting, as many as {@link LinkTiming} allows, and handles their replies in order.
 */
final class Appender extends LogAppenderBase {
    private static final long RETRY_MILLIS = 25;

    /** A follower learns what is committed with the next entries; if none come for this long, without. */
    private static final long NEWS_MILLIS = 2;

    private static final long MOST_NEWS_MILLIS = 1_000;

    /** Of the entries in flight, unless the last one takes them beyond it. */
    private static final int MOST_BYTES = 4 << 20;

    private static final int MOST_ENTRIES = LogBudget.ofProcess().appendEntries();

    private final AtomicLong callId = new AtomicLong();
    private final RecipientCheck self;
    private final FollowerHeartbeats heartbeats;
    private final CatchUp catchUp;
    private final IgnoredTerm ignoredTerm;
    private final FollowerMemory memory;
    private final RoundTrips roundTrips;
    private final LinkTiming timing = new LinkTiming();
    private final AppendWindow window = new AppendWindow();
    private final CacheEviction eviction;
    private final int patienceMillis;
    private volatile Thread runner;

    /** Appender's thread only. */
    private long newsMillis = NEWS_MILLIS;

    /** Appender's thread only; told once, since it may come again and again. */
    private String lastFailure = "";

    Appender(
            RaftServer.Division leader,
            LeaderState state,
            FollowerInfo follower,
            RecipientCheck self,
            PeerServices services,
            RoundTrips roundTrips) {
        super(leader, state, follower);
        this.self = self;
        this.roundTrips = roundTrips;
        this.eviction = new CacheEviction(leader);
        this.catchUp = new CatchUp(this, leader.getInfo().getCurrentTerm(), services, self.events());
        this.ignoredTerm = new IgnoredTerm(this, self.events());
        this.memory = new FollowerMemory(follower, self.events());
        this.heartbeats = new FollowerHeartbeats(this, (TcpRaftRpc) getServerRpc());
        this.patienceMillis = RaftServerConfigKeys.Rpc.requestTimeout(
                        leader.getRaftServer().getProperties())
                .toIntExact(TimeUnit.MILLISECONDS);
    }

    long nextCallId() {
        return callId.getAndIncrement();
    }

    @Override
    public long getCallId() {
        return callId.get();
    }

    @Override
    public Comparator<Long> getCallIdComparator() {
        return Long::compare;
    }

    /**
     * Does not get lost when the thread is just about to wait, as a signal to a condition does. Ratis calls it also when the
     * commit index moves, which wakes nothing.
     */
    @Override
    public void notifyLogAppender() {
        if (!isRunning() || shouldSendAppendEntries()) {
            LockSupport.unpark(runner);
        }
    }

    /**
     * Unlike Ratis' own method, this one does not take the division's monitor. A leader that steps down holds the monitor and waits 5 s
     * for its appenders to end, so the second appender to hear of the new term would block the node for that long.
     */
    @Override
    public boolean onFollowerTerm(long followerTerm) {
        ignoredTerm.heard(followerTerm);
        return isRunning() && getLeaderState().onFollowerTerm(getFollower(), followerTerm);
    }

    /** Entries in flight do not count. */
    @Override
    public boolean hasAppendEntries() {
        return firstUnsent() < getRaftLog().getNextIndex();
    }

    private long firstUnsent() {
        return Math.max(window.nextIndex(), getFollower().getNextIndex());
    }

    @Override
    public void run() {
        runner = Thread.currentThread();
        heartbeats.start();
        roundTrips.add(timing);
        try {
            while (isRunning()) {
                try {
                    sendOrWait();
                } catch (IOException | RuntimeException e) {
                    startOver(e);
                }
            }
        } finally {
            roundTrips.remove(timing);
        }
    }

    private void sendOrWait() throws IOException {
        if ((window.size() > 0 || shouldSendAppendEntries()) && !send()) {
            abandonWindow();
            pause();
        } else if (isRunning() && window.size() == 0 && !hasAppendEntries()) {
            awaitEntries();
        }
        getLeaderState().checkHealth(getFollower());
    }

    /**
     * An entry can be purged while it is about to be sent, and Ratis' assertions can fail. Nothing of that must get out: Ratis
     * would replace this appender, take the follower for one that has not caught up, and stop sending to it when the next change
     * of members is refused.
     */
    private void startOver(Exception cause) {
        abandonWindow();
        if (!isRunning()) {
            return;
        }
        if (!cause.toString().equals(lastFailure)) {
            lastFailure = cause.toString();
            self.events().notice("entries for " + getFollowerId() + " are sent again after: " + cause);
        }
        long matchIndex = getFollower().getMatchIndex();
        getFollower()
                .setNextIndex(matchIndex >= 0 ? matchIndex + 1 : getRaftLog().getNextIndex());
        pause();
    }

    /** The next call is made alone, and begins after what the follower has acknowledged. */
    private void abandonWindow() {
        window.clear();
        timing.forget();
        heartbeats.requestEnded();
    }

    /** A follower that is down is not tried again with every entry that comes for it. */
    private void pause() {
        Timestamp from = Timestamp.currentTime();
        long left;
        while (isRunning() && (left = RETRY_MILLIS - from.elapsedTimeMs()) > 0) {
            park(left);
        }
    }

    /** Waits as long, or until there is something to send. */
    private void awaitEntries(long millis) {
        Timestamp from = Timestamp.currentTime();
        long left;
        while (isRunning() && !shouldSendAppendEntries() && (left = millis - from.elapsedTimeMs()) > 0) {
            park(left);
        }
    }

    private void park(long millis) {
        LockSupport.parkNanos(this, TimeUnit.MILLISECONDS.toNanos(millis));
    }

    private void awaitEntries() {
        long heartbeatMillis = getHeartbeatWaitTimeMs();
        if (heartbeatMillis <= 0) {
            return;
        }
        FollowerInfo follower = getFollower();
        if (follower.getCommitIndex() >= follower.getMatchIndex()) {
            awaitEntries(heartbeatMillis);
            return;
        }
        awaitEntries(Math.min(newsMillis, heartbeatMillis));
        if (!hasAppendEntries() && getRaftLog().getLastCommittedIndex() > follower.getCommitIndex()) {
            triggerHeartbeat();
        }
        newsMillis = Math.min(2 * newsMillis, MOST_NEWS_MILLIS);
    }

    /** Whether the follower could be reached and there was something for it. */
    private boolean send() throws IOException {
        try {
            if (window.size() > 0) {
                return advanceWindow();
            } else if (shouldInstallSnapshot() != null) {
                return install();
            }
            catchUp.end();
            return append(
                    getHeartbeatWaitTimeMs() <= 0 ? newAppendEntriesRequest(nextCallId(), true) : entriesRequest());
        } catch (RaftLogIOException e) {
            throw e;
        } catch (IOException silentOrUnreachable) {
            return false;
        }
    }

    /** Handles the oldest reply, or sends further entries, or waits until one of the two is possible. */
    private boolean advanceWindow() throws IOException {
        AppendWindow.Append answered = window.pollAnswered();
        if (answered != null) {
            if (window.nextIndex() > 0) {
                heartbeats.requestSent(patienceMillis);
            } else {
                heartbeats.requestEnded();
            }
            return received(answered.request(), answered.sent(), answered.answer());
        } else if (window.size() < timing.mostAppends() && window.bytes() < MOST_BYTES && hasAppendEntries()) {
            return append(entriesRequest());
        }
        park(RETRY_MILLIS);
        return true;
    }

    /** Returns false if there is no call to make, or the follower has a newer term. */
    private boolean append(AppendEntriesRequestProto call) throws IOException {
        if (call == null) {
            return false;
        }
        resetHeartbeatTrigger();
        memory.sends(call.getServerRequest().getCallId());
        boolean heartbeat = call.getEntriesCount() == 0;
        Timestamp sent = Timestamp.currentTime();
        getFollower().updateLastRpcSendTime(heartbeat);
        if (!heartbeat && window.nextIndex() == 0) {
            heartbeats.requestSent(patienceMillis);
        }
        if (timing.mostAppends() > 1) {
            CompletableFuture<AppendEntriesReplyProto> reply = ((TcpRaftRpc) getServerRpc()).startAppend(call);
            window.add(new AppendWindow.Append(call, sent, reply));
            reply.whenComplete((answer, failure) -> LockSupport.unpark(runner));
            return true;
        }
        AppendEntriesReplyProto reply = getServerRpc().appendEntries(call);
        heartbeats.requestEnded();
        return received(call, sent, reply);
    }

    /** Returns whether the follower accepts this leader. */
    private boolean received(AppendEntriesRequestProto call, Timestamp sent, AppendEntriesReplyProto reply)
            throws IOException {
        FollowerInfo follower = getFollower();
        boolean heartbeat = call.getEntriesCount() == 0;
        OptionalLong handledNanos = HandlingTime.of(reply);
        if (reply.getResult() == AppendResult.SUCCESS && handledNanos.isPresent()) {
            long waitedNanos = sent.elapsedTime().toLong(TimeUnit.NANOSECONDS);
            timing.add(Clock.system().monotonicNanos(), waitedNanos, handledNanos.getAsLong(), !heartbeat);
        } else {
            abandonWindow();
        }
        follower.updateLastRpcResponseTime();
        follower.updateLastRespondedAppendEntriesSendTime(sent);
        // Not through the leader's state, which would work out what Ratis' watches wait for: a node has none.
        follower.updateCommitIndex(reply.getFollowerCommit());
        switch (reply.getResult()) {
            case SUCCESS -> appended(heartbeat ? follower.getNextIndex() : reply.getNextIndex());
            case NOT_LEADER -> onFollowerTerm(reply.getTerm());
            case INCONSISTENCY ->
                follower.setNextIndex(getNextIndexForInconsistency(
                        heartbeat
                                ? RaftLog.INVALID_LOG_INDEX
                                : call.getEntries(0).getIndex(),
                        reply.getNextIndex()));
            default -> throw new IOException("the follower answers " + reply.getResult());
        }
        memory.replied(reply);
        getLeaderState().onAppendEntriesReply(this, reply);
        if (!heartbeat) {
            newsMillis = NEWS_MILLIS;
        }
        return reply.getResult() != AppendResult.NOT_LEADER;
    }

    /** Null if the follower needs a snapshot first. */
    private AppendEntriesRequestProto entriesRequest() throws RaftLogIOException {
        long next = firstUnsent();
        TermIndex previous = getPrevious(next);
        if (previous == null
                && next > RaftLog.LEAST_VALID_LOG_INDEX
                && next != getFollower().getSnapshotIndex() + 1) {
            return null;
        }
        List<LogEntryProto> entries = newEntries(next);
        return entries.isEmpty()
                ? null
                : getLeaderState().newAppendEntriesRequestProto(getFollower(), entries, previous, nextCallId());
    }

    /** Ratis' own way keeps what it has gathered when an entry cannot be read, and can gather no more after that. */
    private List<LogEntryProto> newEntries(long first) throws RaftLogIOException {
        eviction.evict();
        // For a follower that is down, each attempt would read the same segments from disk again.
        boolean silent = getFollower().getLastRpcResponseTime().elapsedTimeMs()
                > getServer().properties().maxRpcTimeoutMs();
        long end = first + (silent ? 1 : MOST_ENTRIES);
        List<LogEntryProto> entries = new ArrayList<>();
        long bytes = window.bytes();
        for (long index = first; index < Math.min(end, getRaftLog().getNextIndex()); index++) {
            LogEntryProto entry = getRaftLog().get(index);
            if (entry == null) {
                throw new RaftLogIOException("entry " + index + " is not in the log any more");
            }
            bytes += entry.getSerializedSize();
            if (bytes > MOST_BYTES && !entries.isEmpty()) {
                break;
            }
            entries.add(entry);
            eviction.read(entry.getSerializedSize());
        }
        return entries;
    }

    private void appended(long nextIndex) {
        if (nextIndex > getFollower().getNextIndex()) {
            getFollower().updateMatchIndex(nextIndex - 1);
            getFollower().increaseNextIndex(nextIndex);
            getLeaderState().onFollowerSuccessAppendEntries(getFollower());
        }
    }

    private boolean install() throws IOException {
        // Reading and hashing a part costs much more than finding out that the follower is down.
        boolean reached = catchUp.isUnderWay() && getHeartbeatWaitTimeMs() > 0 || heartbeats.send();
        CatchUp.Ready ready = catchUp.poll(reached);
        if (ready == null) {
            return false;
        }
        try {
            SnapshotParts parts = ready.parts();
            while (parts.hasNext()) {
                InstallSnapshotResult result = send(parts.next());
                if (result == InstallSnapshotResult.ALREADY_INSTALLED) {
                    break;
                } else if (result != InstallSnapshotResult.SUCCESS) {
                    return false;
                }
            }
        } finally {
            catchUp.end();
        }
        getFollower().setSnapshotIndex(ready.snapshot().getIndex());
        getFollower().setAttemptedToInstallSnapshot();
        return true;
    }

    private InstallSnapshotResult send(InstallSnapshotRequestProto part) throws IOException {
        getFollower().updateLastRpcSendTime(false);
        InstallSnapshotReplyProto reply;
        heartbeats.requestSent(SnapshotParts.INSTALL_MILLIS);
        try {
            reply = getServerRpc().installSnapshot(part);
        } finally {
            heartbeats.requestEnded();
        }
        getFollower().updateLastRpcResponseTime();
        if (reply.getResult() == InstallSnapshotResult.NOT_LEADER) {
            onFollowerTerm(reply.getTerm());
        }
        return reply.getResult();
    }
}
