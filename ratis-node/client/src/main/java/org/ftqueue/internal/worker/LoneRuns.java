package org.ftqueue.internal.worker;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.ftqueue.api.ItemId;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.worker.RunRules.Cause;
import org.ftqueue.internal.worker.RunRules.Decision;
import org.jspecify.annotations.Nullable;

/**
 * Lets a <em>suspect</em>, a job that may have ended its process twice, run alone. A crash uses up a delivery of each job that the process
 * holds, also of one that only waits. So the suspect starts when no worker of the process holds or awaits another job. Python's
 * {@code _lone_runs.py} is the same. Confined to the client's thread, but for {@link #isAlone} and the methods of the member.
 */
public final class LoneRuns implements ProcessTurns.Member {
    private static final int MOST_REMEMBERED = 10_000;

    private final WorkLoop loop;
    private final EventThread thread;
    private final ProcessTurns process;
    private final Executor handlers;

    /** How often each suspect has gone back, since other jobs ran. The longest ago is first. */
    private final Map<ItemId, Integer> returns = new LinkedHashMap<>();

    /** The turn of any worker's suspect, as far as this worker has heard. */
    private Optional<ProcessTurns.Turn> known = Optional.empty();

    /** This worker's suspect, while it has the turn. */
    private @Nullable HeldItem suspect;

    private int crashes;
    private boolean waits;
    private long waitedMillis;
    private EventThread.Timer timer = () -> {};
    private EventThread.Timer inVain = () -> {};
    private volatile boolean waitedInVain;
    private volatile @Nullable WorkItem alone;

    /** The jobs that come with a suspect go back. So takes begin again at one job, and double. */
    private int mostInATake = WorkOptions.MAX_PARALLEL;

    LoneRuns(WorkLoop loop, EventThread thread, ProcessTurns process, Executor handlers) {
        this.loop = loop;
        this.thread = thread;
        this.process = process;
        this.handlers = handlers;
    }

    void join() {
        process.join(this);
        known = process.current();
    }

    void leave() {
        if (suspect != null) {
            endTurn(suspect);
        }
        inVain.cancel();
        process.leave(this);
    }

    @Override
    public void turnChanged() {
        thread.execute(() -> {
            known = process.current();
            if (loop.client().dispatcher().isClosed()) {
                process.leave(this);
            }
            loop.slotsChanged();
        });
    }

    @Override
    public boolean hasWaitedInVain() {
        return waitedInVain;
    }

    boolean stopsTakes() {
        return known.isPresent();
    }

    int mostInATake() {
        return mostInATake;
    }

    /** Returns whether no other job has been beside this one since its start. Any thread. */
    public boolean isAlone(WorkItem item) {
        return item.equals(alone);
    }

    /** Returns the first suspect among the items of a take. */
    Optional<WorkItem> suspectAmong(List<WorkItem> items) {
        for (WorkItem each : items) {
            if (RunRules.aloneMillis(process.crashes(each)) > 0) {
                mostInATake = 1;
                return Optional.of(each);
            }
        }
        mostInATake = Math.min(2 * mostInATake, WorkOptions.MAX_PARALLEL);
        return Optional.empty();
    }

    /** Stops the takes of the process for this suspect; {@link #decide} must follow. Returns false if another one has the turn. */
    boolean beginTurn(HeldItem item) {
        boolean begun =
                process.begin(() -> thread.execute(() -> othersHaveEnded(item))).isPresent();
        known = process.current();
        if (begun) {
            suspect = item;
            crashes = process.crashes(item.item());
            waits = true;
            waitedMillis = 0;
        }
        return begun;
    }

    /** Tells the process if this worker is idle. {@code holdsOnly} gets this worker's suspect, or null. */
    void reportIfIdle(Predicate<@Nullable HeldItem> holdsOnly) {
        if (known.isPresent() && holdsOnly.test(suspect)) {
            process.isIdle(this, known.get());
        }
    }

    /** Carries out what the rules say of the suspect that waits, if there is one. */
    void decide() {
        HeldItem item = suspect;
        if (item == null || !waits) {
            return;
        }
        timer.cancel();
        ItemId id = item.item().id();
        int returned = returns.getOrDefault(id, 0);
        Decision decision = RunRules.decide(
                Cause.NOT_ALONE,
                loop.phase(),
                new RunRules.Deliveries(crashes + 1, returned, loop::backoffMillis, OptionalLong.empty(), false),
                new RunRules.Wait(waitedMillis, 0, process.isWaitFutile()));
        long millis = decision.delayMillis();
        if (decision.action() == RunRules.Action.WAIT) {
            tell(LoggedWork.mustRunAlone(item.item(), crashes, millis, RunRules.aloneMillis(crashes)));
            timer = thread.schedule(millis, () -> {
                waitedMillis += millis;
                decide();
            });
            return;
        }
        if (waitedMillis > 0) {
            noteWaitInVain(millis);
        }
        if (decision.action() == RunRules.Action.START) {
            tell(LoggedWork.startsBesideOthers(item.item(), returned));
            start(item);
        } else {
            remember(id, returned + 1);
            item.giveBackUnstarted(
                    new RemoteWork.AttemptFailure(
                            "it must run alone after " + crashes + " possible crashes, but "
                                    + (loop.isStopped() ? "the worker stops" : "other jobs still run"),
                            RemoteWork.Blame.NOBODY),
                    millis);
        }
    }

    private void noteWaitInVain(long millis) {
        waitedInVain = true;
        inVain.cancel();
        inVain = thread.schedule(millis, () -> waitedInVain = false);
    }

    private void remember(ItemId id, int count) {
        returns.remove(id);
        returns.put(id, count);
        if (returns.size() > MOST_REMEMBERED) {
            returns.remove(returns.keySet().iterator().next());
        }
    }

    private void tell(String line) {
        loop.tell(listener -> listener.leftInQueue(line));
    }

    private void othersHaveEnded(HeldItem item) {
        if (item.equals(suspect) && waits) {
            alone = item.item();
            start(item);
        }
    }

    private void start(HeldItem item) {
        waits = false;
        returns.remove(item.item().id());
        timer.cancel();
        timer = thread.schedule(RunRules.aloneMillis(crashes), () -> endTurn(item));
        item.start(handlers);
    }

    /** Lets the takes of the process go on, if this item has stopped them. */
    void endTurn(HeldItem item) {
        if (item.equals(suspect)) {
            suspect = null;
            alone = null;
            timer.cancel();
            process.end();
        }
    }
}
