package org.ftqueue.it.load.job;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectionDetail;
import org.ftqueue.api.SeenJob;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.check.Ending;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.JobOperation;
import org.ftqueue.it.check.work.JobOptions;
import org.ftqueue.it.check.work.WorkOperation;
import org.ftqueue.it.check.work.WorkOperation.Acknowledge;
import org.ftqueue.it.check.work.WorkOperation.Checkpoint;
import org.ftqueue.it.check.work.WorkOperation.Push;
import org.ftqueue.it.load.work.WorkClient;
import org.ftqueue.it.load.work.WorkRecorder;

/** Records operations on jobs. Unless it is aborted, the history has every outcome. Methods block; one thread. */
final class JobClient implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Set<Reason> RETRYABLE = Set.of(Reason.NO_SPACE, Reason.BUSY);

    private final WorkClient work;
    private final WorkRecorder recorder;

    JobClient(FtqClient client, WorkRecorder recorder) {
        this.work = new WorkClient(client, recorder, JobClient::withoutStall);
        this.recorder = recorder;
    }

    /**
     * A queue may stall while the only good copy of a chunk is away. Such a take says nothing about turns, so it counts as refused.
     * So does a checkpoint of an item in that chunk, whose lease stays valid.
     */
    private static Outcome withoutStall(Outcome outcome) {
        return outcome instanceof Outcome.Rejected rejected
                        && (rejected.detail().equals(Optional.of(RejectionDetail.Obstacle.STALLED))
                                || (rejected.reason() == Reason.LEASE_LOST
                                        && rejected.hint().contains("copy of chunk")))
                ? Outcome.rejected(rejected.reason(), rejected.hint())
                : outcome;
    }

    WorkClient work() {
        return work;
    }

    /** Returns a value for a body, a result or a name that is unique in the history. */
    int nextValue() {
        return recorder.nextValue();
    }

    /** Returns the time of the history in nanoseconds. */
    long now() {
        return recorder.now();
    }

    /** Sends an operation once. Returns its answer if it was applied. */
    Optional<Result> attempt(WorkOperation operation) {
        return applied(work.perform(operation));
    }

    /** As {@link #attempt}, but repeats the operation while the cluster has no leader or no space for it. */
    Optional<Result> insist(WorkOperation operation) {
        return applied(Awaitility.await("an answer to '" + operation + "'")
                .atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .until(
                        () -> work.perform(operation),
                        ending -> ending instanceof Ending.Answered answered
                                && !(answered.result() instanceof Result.Rejected rejected
                                        && RETRYABLE.contains(rejected.reason()))));
    }

    private static Optional<Result> applied(Ending ending) {
        return ending instanceof Ending.Answered answered && !(answered.result() instanceof Result.Rejected)
                ? Optional.of(answered.result())
                : Optional.empty();
    }

    /** Returns a push of so many new values, which asks for their ids. */
    Push newJobs(int queue, int count, long delayMillis, Optional<String> tenant, JobOptions options) {
        return new Push(
                queue,
                Stream.generate(this::nextValue).limit(count).toList(),
                delayMillis,
                Optional.empty(),
                tenant,
                true,
                options);
    }

    /** Returns an acknowledgement with a result that no other one has. */
    Acknowledge newResult(Lease lease) {
        return new Acknowledge(lease, Optional.of(nextValue()));
    }

    /** Reads a job. If it is dead, repairs it three times: for another failure, as it was seen, and once more. */
    void repair(int queue, ItemId id, Function<WorkOperation, Optional<Result>> send) {
        send.apply(new JobOperation.ShowItem(queue, id))
                .flatMap(shown -> ((Result.Fields) shown).get("seen"))
                .map(SeenJob::parse)
                .ifPresent(seen -> Stream.of(
                                new SeenJob(id, seen.pushedAtMillis(), seen.failedAtMillis() + 1), seen, seen)
                        .map(named -> new JobOperation.RepairJob(queue, named, nextValue()))
                        .forEach(repair -> {
                            var unused = send.apply(repair);
                        }));
    }

    /** Returns a checkpoint with a value that no other one has. */
    Checkpoint newCheckpoint(Lease lease, String name) {
        return new Checkpoint(lease, name, nextValue());
    }

    @Override
    public void close() {
        work.close();
    }
}
