package org.ftqueue.internal.worker;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Executor;
import org.ftqueue.api.ItemId;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.queue.ExpiredLeases;
import org.ftqueue.internal.worker.RunRules.Cause;
import org.ftqueue.internal.worker.RunRules.Decision;
import org.jspecify.annotations.Nullable;

/**
 * Finds the job that kills its process by halving. A crash uses up a delivery of each job that the process holds, also of one that only
 * waits. So a <em>suspect</em>, a job with {@link RunRules#mostJobs}, stops all takes of the process. It starts together with equal
 * suspects of its take, when no worker awaits a job and few enough run. The takes go on only after these runs, since a take could
 * bring a job in its last attempt. Python's {@code _lone_runs.py} is the same. Confined to the client's thread, but for {@link #isAlone}
 * and the methods of the member.
 */
public final class LoneRuns implements ProcessTurns.Member {
    private static final int MOST_REMEMBERED = 10_000;

    private final WorkLoop loop;
    private final EventThread thread;
    private final ProcessTurns process;
    private final Executor handlers;

    /** How often each suspect has gone back, since other jobs ran. The longest ago is first. */
    private final Map<ItemId, Integer> returns = new LinkedHashMap<>();

    /** The turn of any worker's suspects, as far as this worker has heard. */
    private Optional<ProcessTurns.Turn> known = Optional.empty();

    /** This worker's suspects, while they have the turn. The first decides whether all wait. */
    private final Set<HeldItem> suspects = new LinkedHashSet<>();

    private int crashes;
    private int mostJobs;
    private boolean waits;
    private long waitedMillis;
    private EventThread.Timer timer = () -> {};
    private EventThread.Timer inVain = () -> {};
    private volatile int limitMissed;
    private volatile @Nullable WorkItem alone;

    /** The jobs that come with a suspect go back. So takes begin again at its most jobs, and double. */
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
        endTurn();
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
    public int limitMissed() {
        return limitMissed;
    }

    @Override
    public int slots() {
        return loop.options().parallel();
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

    /** Returns the first suspect among the items of a take, and as many equal ones as may run with it beside so many running jobs. */
    List<WorkItem> suspectsAmong(List<WorkItem> items, int running) {
        for (WorkItem first : items) {
            ExpiredLeases expired = process.crashes(first);
            int most = expired.count() == 0 ? 0 : RunRules.mostJobs(process.slots(), expired);
            if (most > 0) {
                mostInATake = most;
                return items.stream()
                        .filter(each ->
                                each.equals(first) || process.crashes(each).equals(expired))
                        .limit(Math.max(1, most - running))
                        .toList();
            }
        }
        mostInATake = Math.min(2 * mostInATake, WorkOptions.MAX_PARALLEL);
        return List.of();
    }

    /** Stops the takes of the process for these suspects; {@link #decide} must follow. Returns false if others have the turn. */
    boolean beginTurn(List<HeldItem> items) {
        ExpiredLeases expired = process.crashes(items.get(0).item());
        int most = RunRules.mostJobs(process.slots(), expired);
        boolean begun = process.begin(this, most == 1);
        known = process.current();
        if (begun) {
            suspects.addAll(items);
            crashes = expired.count();
            mostJobs = most;
            waits = true;
            waitedMillis = 0;
        }
        return begun;
    }

    /** Tells the process that this worker awaits no job. Both numbers include its suspects, which start if they fit. */
    void report(int running, int held) {
        ProcessTurns.Turn turn = known.orElseThrow();
        process.report(this, turn, (turn.isForOne ? held : running) - suspects.size());
        OptionalInt others = waits ? process.otherJobs(turn) : OptionalInt.empty();
        if (others.isEmpty()) {
            return;
        }
        int free = mostJobs - others.getAsInt();
        if (!returnAllBut(Math.max(1, free)) && free > 0) {
            alone = mostJobs == 1 ? suspects.iterator().next().item() : null;
            start();
        }
    }

    /** Returns whether there were more suspects than these. */
    private boolean returnAllBut(int kept) {
        List<HeldItem> surplus = suspects.stream().skip(kept).toList();
        if (!surplus.isEmpty()) {
            surplus.forEach(suspects::remove);
            loop.returnUnstarted(surplus);
        }
        return !surplus.isEmpty();
    }

    /** Carries out what the rules say of the suspects that wait, if there are any. */
    void decide() {
        if (!waits) {
            return;
        }
        timer.cancel();
        WorkItem first = suspects.iterator().next().item();
        String company = LoggedWork.company(mostJobs, crashes);
        int returned = returns.getOrDefault(first.id(), 0);
        Decision decision = RunRules.decide(
                Cause.NOT_ALONE,
                loop.phase(),
                new RunRules.Deliveries(crashes + 1, returned, loop::backoffMillis, OptionalLong.empty(), false),
                new RunRules.Wait(waitedMillis, 0, process.isWaitFutile(mostJobs)));
        long millis = decision.delayMillis();
        if (decision.action() == RunRules.Action.WAIT) {
            tell(LoggedWork.stopsTakes(first, company, millis, RunRules.limitMillis(crashes)));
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
            tell(LoggedWork.startsBesideOthers(first, returned));
            returnAllBut(1);
            start();
            return;
        }
        waits = false;
        String why =
                "it must run " + company + ", but " + (loop.isStopped() ? "the worker stops" : "other jobs still run");
        for (HeldItem item : List.copyOf(suspects)) {
            countReturn(item.item().id());
            item.giveBackUnstarted(new RemoteWork.AttemptFailure(why, RemoteWork.Blame.NOBODY), millis);
        }
    }

    private void noteWaitInVain(long millis) {
        limitMissed = mostJobs;
        inVain.cancel();
        inVain = thread.schedule(millis, () -> limitMissed = 0);
    }

    private void countReturn(ItemId id) {
        returns.put(id, Objects.requireNonNullElse(returns.remove(id), 0) + 1);
        if (returns.size() > MOST_REMEMBERED) {
            returns.remove(returns.keySet().iterator().next());
        }
    }

    private void tell(String line) {
        loop.tell(listener -> listener.leftInQueue(line));
    }

    private void start() {
        waits = false;
        timer.cancel();
        timer = thread.schedule(RunRules.limitMillis(crashes), this::endTurn);
        for (HeldItem item : List.copyOf(suspects)) {
            returns.remove(item.item().id());
            item.start(handlers);
        }
    }

    /** Ends the limit of this item, if it has one. With the last one, the takes of the process go on. */
    void endLimit(HeldItem item) {
        if (suspects.size() == 1 && suspects.contains(item)) {
            endTurn();
        } else {
            suspects.remove(item);
        }
    }

    private void endTurn() {
        if (!suspects.isEmpty()) {
            suspects.clear();
            waits = false;
            alone = null;
            timer.cancel();
            process.end();
        }
    }
}
