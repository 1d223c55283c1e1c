package org.ftqueue.ordering.raft;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.ratis.server.DivisionInfo;
import org.ftqueue.observe.RaftMetrics;
import org.ftqueue.ordering.leader.EntryClock;
import org.ftqueue.report.Leadership;

/** Who leads, and whether requests are ordered here. Any thread asks; one looks. */
final class LeadershipWatch {
    private final Supplier<Optional<DivisionInfo>> division;
    private final RaftMetrics metrics;
    private final EntryClock clock;
    private final LongSupplier lastStampNanos;
    private final BooleanSupplier knowsTimeOfDay;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    private volatile Leadership leadership = Leadership.NONE;
    private volatile Leadership heard = Leadership.NONE;
    private volatile boolean accepting;
    private volatile boolean leads;
    private volatile boolean begins;
    private volatile boolean paused;
    private volatile long refusedTerm = -1;

    /** The last leadership that had a leader. Looking thread only. */
    private Leadership lastLed = Leadership.NONE;

    /**
     * @param clock          is told in which term this node leads, before it accepts anything
     * @param lastStampNanos of the last entry that was applied here
     * @param knowsTimeOfDay asked while this node leads; it accepts nothing before that is true
     */
    LeadershipWatch(
            Supplier<Optional<DivisionInfo>> division,
            RaftMetrics metrics,
            EntryClock clock,
            LongSupplier lastStampNanos,
            BooleanSupplier knowsTimeOfDay) {
        this.division = division;
        this.metrics = metrics;
        this.clock = clock;
        this.lastStampNanos = lastStampNanos;
        this.knowsTimeOfDay = knowsTimeOfDay;
    }

    /** Called after each change, on the looking thread. */
    void onChange(Runnable listener) {
        listeners.add(listener);
    }

    Leadership leadership() {
        Leadership own = leadership;
        Leadership other = heard;
        // A candidate that waits for its own vote is one term ahead of the others.
        long oldestTerm = own.leader().isEmpty() ? own.term() - 1 : own.term() + 1;
        return other.leader().isPresent() && other.term() >= oldestTerm ? other : own;
    }

    /**
     * Names a leader that Ratis may not know, since it waits for the disk. Requests then go to that leader. Any thread.
     *
     * @param leader {@link Leadership#NONE} to rely on Ratis again
     */
    void hear(Leadership leader) {
        heard = leader;
    }

    boolean accepting() {
        return accepting && heard.term() <= leadership.term();
    }

    /** Whether this node leads and can add to the log, also while it accepts nothing. */
    boolean leads() {
        return leads;
    }

    /** Whether it was elected, and cannot lead before its first entry is committed. */
    boolean begins() {
        return begins;
    }

    /** Accepts nothing from now on, though this node may lead, until {@link #resume} and the next look. */
    void pause() {
        paused = true;
        accepting = false;
    }

    void resume() {
        paused = false;
    }

    /** Ratis takes no more entries from this leader, and never will in this term. */
    void refuse() {
        refusedTerm = leadership.term();
        accepting = false;
    }

    /** Whether this node leads on although that has happened. */
    boolean refused() {
        return leads && refusedTerm == leadership.term();
    }

    /** A request failed, perhaps because leadership is lost. */
    void doubt() {
        accepting = accepting && division.get().map(DivisionInfo::isLeader).orElse(false);
    }

    /** Looks. Always on the same thread. */
    void refresh() {
        Optional<DivisionInfo> there = division.get();
        if (there.isEmpty()) {
            return;
        }
        DivisionInfo info = there.get();
        Leadership now = new Leadership(
                info.getCurrentTerm(), Optional.ofNullable(info.getLeaderId()).map(RaftPeers::node));
        boolean leader = info.isLeader();
        // Ready means that its first entry was applied, and so were all before. Else the term may have ended meanwhile.
        boolean ready = leader && info.isLeaderReady() && info.getCurrentTerm() == now.term();
        if (ready) {
            clock.leads(now.term(), lastStampNanos.getAsLong());
        }
        leads = ready;
        begins = leader && !ready;
        boolean nowAccepting = leads && !paused && refusedTerm != now.term() && knowsTimeOfDay.getAsBoolean();
        if (now.equals(leadership) && nowAccepting == accepting) {
            return;
        }
        if (now.leader().isPresent() && !now.equals(lastLed)) {
            lastLed = now;
            metrics.leaderChanged();
        }
        leadership = now;
        accepting = nowAccepting;
        announce();
    }

    /** As if something had changed: who leads may be reached elsewhere now. Looking thread only. */
    void announce() {
        listeners.forEach(Runnable::run);
    }
}
