package org.ftqueue.statemachine.queue.view;

import static org.ftqueue.api.Diagnosis.STUCK_MILLIS;

import org.ftqueue.api.Diagnosis;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueTraffic;
import org.ftqueue.api.RecentJobs.Attempts;
import org.ftqueue.statemachine.queue.delivery.Next;
import org.ftqueue.statemachine.queue.state.BlockedGroups;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.ftqueue.wire.SqsConsumers;

/**
 * Decides why the jobs of a frozen queue run or wait. Every command, page and metric shows this one answer; {@link DiagnosisText} has
 * its words. A cause is named at once, and only the time for which work has stood still makes it an alarm. So a limit that works as
 * intended is named, and raises none. Any thread.
 */
final class Diagnoser {
    /** As in the alert {@code FtqueueJobsFail}. */
    private static final double FAILING_RATIO = 0.25;

    /** Younger items are no backlog: a busy queue always has some. */
    private static final long BACKLOG_MILLIS = 10_000;

    /** From this delivery on, a new lease is no fresh start: the job keeps going back. */
    private static final int REPEATED_DELIVERY = 3;

    private final QueueFacts facts;
    private final QueueView queue;
    private final QueueTraffic traffic;
    private final Attempts recent;
    private final Standstills.Times times;

    /** How much a diagnosis says. */
    enum Words {
        NONE,
        /** No names of workers or groups, and no texts of jobs, since a caller without the right to read the queue may see it. */
        PUBLIC,
        ALL
    }

    /** A cause, and for how many milliseconds it has kept work from finishing. */
    record Verdict(Cause cause, long stillMillis) {
        boolean isStuck() {
            return stillMillis >= STUCK_MILLIS;
        }

        boolean isHealthy() {
            return cause.canBeHealthy() && !isStuck();
        }
    }

    Diagnoser(QueueListing listing, QueueView queue, QueueTraffic traffic) {
        this.facts = new QueueFacts(listing, queue);
        this.queue = queue;
        this.traffic = traffic;
        this.recent = traffic.jobs().attempts();
        this.times = listing.traffic().standstills().times(queue, facts.sample(), recent);
    }

    Diagnosis diagnosis(QueueDetails details, Words words) {
        Verdict found = verdict();
        Verdict verdict = found.cause() == Cause.WORKING && isBehind(details) ? moving(Cause.BEHIND) : found;
        DiagnosisText.Sentence sentence = words == Words.NONE
                ? new DiagnosisText.Sentence("", "")
                : new DiagnosisText(facts, details, times, words == Words.ALL).of(verdict);
        return new Diagnosis(
                verdict.cause().word(),
                verdict.isHealthy(),
                verdict.stillMillis(),
                sentence.finding(),
                sentence.remedy());
    }

    /** Returns the verdict, in which {@link Cause#WORKING} includes {@link Cause#BEHIND}. */
    Verdict verdict() {
        Verdict other = withoutHolds();
        // A hold can last for days, so it hides no standstill of the other groups. That text names the hold too.
        return other.isStuck() && other.cause() != Cause.GROUP_BLOCKED
                ? other
                : Holds.oldest(queue)
                        .map(hold ->
                                new Verdict(Cause.GROUP_HELD, facts.listing().readyMillis(hold.sinceNanos())))
                        .orElse(other);
    }

    private Verdict withoutHolds() {
        if (facts.next() == Next.PAUSED) {
            return standing(Cause.PAUSED);
        } else if (facts.next() == Next.STALLED || BlockedGroups.stalled(queue).hasNext()) {
            return standing(Cause.MISSING_CHUNK);
        } else if (facts.isStorage()) {
            return moving(Cause.STORAGE);
        } else if (facts.sample().refusedNumber() != StoredItem.NO_NUMBER) {
            return new Verdict(Cause.PUSH_REFUSED, times.refusedMillis());
        }
        Verdict whole = orBlockedBatch(queue.leasedCount() > 0 ? orHungJob(withLeases()) : withoutLeases());
        // A pause is on purpose, so it hides no fault of the other groups.
        boolean faultless = !whole.isStuck() && (whole.isHealthy() || whole.cause() == Cause.RUNNING);
        return facts.pausedGroup()
                .filter(group -> faultless)
                .map(group -> new Verdict(Cause.GROUP_PAUSED, facts.readyMillis(group)))
                .orElse(whole);
    }

    /** A fault of the jobs that are in the queue comes before a follow-up that is not there yet. */
    private Verdict orBlockedBatch(Verdict ofJobs) {
        return facts.listing()
                .batches()
                .firstBlocked(queue.label())
                .filter(batch -> ofJobs.isHealthy() || (ofJobs.cause() == Cause.RUNNING && !ofJobs.isStuck()))
                .map(batch -> new Verdict(Cause.BATCH_BLOCKED, facts.listing().readyMillis(batch.blockedNanos())))
                .orElse(ofJobs);
    }

    private Verdict withoutLeases() {
        return switch (facts.next()) {
            case PAUSED -> standing(Cause.PAUSED);
            case STALLED -> standing(Cause.MISSING_CHUNK);
            case MAX_LEASED, GROUP_MAX_LEASED -> standing(Cause.MAX_LEASED);
            case SEARCH_STOPPED -> standing(Cause.NO_SPACE);
            case EXPIRING, CONVERTING, SEARCHING -> standing(Cause.SEARCHING);
            case HELD_BACK -> standing(isStranded() ? Cause.DEAD_LETTERS_FULL : Cause.GROUP_BLOCKED);
            case RATE, GROUP_RATE -> fails() ? failing() : moving(Cause.RATE);
            case EMPTY, GROUP_PAUSED ->
                fails() ? failing() : moving(finishes() || recent.acknowledged() > 0 ? Cause.WORKING : Cause.IDLE);
            case ITEM, NEEDS_LOAD -> whenDeliverable();
        };
    }

    private Verdict whenDeliverable() {
        boolean noWaiter = traffic.waiting() == 0;
        if (lacksSpace()) {
            return standing(Cause.NO_SPACE);
        } else if (fails()) {
            // A worker whose jobs fail neither waits nor holds a lease between two of them.
            return noWaiter && times.deliveredMillis() >= STUCK_MILLIS ? standing(Cause.NO_WORKER) : failing();
        }
        return !finishes() && (noWaiter || times.finishedMillis() >= STUCK_MILLIS)
                ? standing(Cause.NO_WORKER)
                : moving(Cause.WORKING);
    }

    private Verdict withLeases() {
        boolean reports = facts.sample().reports() != 0;
        long runMillis = Math.min(runMillis(), reports ? times.reportedMillis() : Long.MAX_VALUE);
        long overdueMillis = overdueMillis();
        boolean overdue = runMillis >= overdueMillis;
        boolean advances = reports && !overdue;
        boolean atLimit = facts.next() == Next.MAX_LEASED || facts.next() == Next.GROUP_MAX_LEASED;
        Verdict limited = new Verdict(Cause.MAX_LEASED, overdue ? runMillis : 0);
        if (atLimit && facts.sample().workers().stream().anyMatch(SqsConsumers::isOne)) {
            // Each of their backoffs counts as a failed run, which must not hide that it fills the limit.
            return limited;
        } else if (recent.failed() > 0 && recent.acknowledged() == 0 && !advances) {
            return failing();
        } else if (fails() && !advances && times.finishedMillis() >= overdueMillis) {
            return failing();
        } else if (facts.next().delivers() && lacksSpace() && !finishes()) {
            return standing(Cause.NO_SPACE);
        } else if (manyFail() || isStranded()) {
            // Others finish, so the time since the last did is no standstill.
            return moving(failing().cause());
        } else if (atLimit) {
            return limited;
        } else if (overdue && facts.leasedMillis().orElse(runMillis) < STUCK_MILLIS) {
            return failing();
        } else if (overdue) {
            return new Verdict(times.usualMillis() > 0 ? Cause.LONG_RUN : Cause.RUNNING, runMillis);
        } else if (facts.next() == Next.RATE || facts.next() == Next.GROUP_RATE) {
            return moving(Cause.RATE);
        }
        return advances || finishes() || times.usualMillis() > 0
                ? moving(Cause.WORKING)
                : new Verdict(Cause.RUNNING, runMillis);
    }

    /** One job can hang while the others finish or report progress. */
    private Verdict orHungJob(Verdict ofQueue) {
        return ofQueue.isStuck() || times.usualMillis() == 0
                ? ofQueue
                : facts.silentRun(times)
                        .filter(run -> run.millis() >= overdueMillis())
                        .map(run -> new Verdict(Cause.LONG_RUN, run.millis()))
                        .orElse(ofQueue);
    }

    private long overdueMillis() {
        return Math.max(STUCK_MILLIS, Standstills.OVERDUE_FACTOR * times.usualMillis());
    }

    /** A job that has just begun is not to blame for the time in which the queue was paused or had no worker. */
    private long runMillis() {
        StoredItem first = facts.sample().firstLeased();
        return first != null && first.deliveries() >= REPEATED_DELIVERY
                ? times.finishedMillis()
                : Math.min(times.finishedMillis(), facts.leasedMillis().orElse(Long.MAX_VALUE));
    }

    /** Returns whether a job has finished in the last 10 to 20 seconds. */
    private boolean finishes() {
        return traffic.popsPerSecond().orElse(0) > 0;
    }

    private boolean fails() {
        return manyFail() || isStranded() || (facts.sample().retries() && !finishes());
    }

    private boolean manyFail() {
        return (double) recent.failed() > FAILING_RATIO * (double) recent.count();
    }

    private boolean isStranded() {
        return facts.sample().lastFailure() != null && facts.deadLettersAreFull();
    }

    private boolean lacksSpace() {
        return facts.listing().traffic().standstills().refusesTakes(queue.id());
    }

    /** Further workers help only if jobs can be delivered and none is idle. */
    private boolean isBehind(QueueDetails details) {
        return facts.next().delivers()
                && traffic.waiting() == 0
                && details.oldestReadyMillis() >= BACKLOG_MILLIS
                && traffic.popsPerSecond().isPresent()
                && details.drainMillis().isEmpty();
    }

    private Verdict failing() {
        return standing(isStranded() ? Cause.DEAD_LETTERS_FULL : Cause.FAILING);
    }

    private Verdict standing(Cause cause) {
        return new Verdict(cause, facts.hasWork() ? times.finishedMillis() : 0);
    }

    private static Verdict moving(Cause cause) {
        return new Verdict(cause, 0);
    }
}
