package org.ftqueue.shell.command.queue;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand.Repair;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Seen;
import org.ftqueue.internal.wire.queue.ItemOps;
import org.ftqueue.observe.failure.Cause;
import org.ftqueue.observe.failure.FailureGroup;
import org.ftqueue.observe.failure.FailureSource;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.IdSteps;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.PartialWork;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Progress;
import org.ftqueue.shell.render.Result;

/** Retries or deletes the jobs that a {@link FailureScan} has counted for one cause, page by page. Used once; blocks. */
final class CauseChange {
    /**
     * What is done to the jobs.
     *
     * @param participle also names their number in JSON
     */
    record Action(String verb, String participle, boolean fromStart) {
        static final Action DELETE = new Action("delete", "deleted", false);

        static Action retry(boolean fromStart) {
            return new Action("retry", "retried", fromStart);
        }
    }

    private final Invocation shell;
    private final Action action;
    private final PartialWork work;
    private final Operations operations;
    private long changed;

    CauseChange(Invocation shell, Action action) {
        this.shell = shell;
        this.action = action;
        this.work = new PartialWork(shell);
        this.operations = work.operations();
    }

    /** Changes the jobs, and prints their number. The filter is that of the scan. */
    ExitCode run(FailureGroup group, ItemFilter filter) {
        long counted = group.total().count();
        work.run(failure -> PartialWork.repeatable(failure, changed, "job", action.participle()), () -> {
            try (Progress progress = shell.progress(action.participle(), counted)) {
                for (FailureSource source : FailureSource.values()) {
                    change(group, source, filter, progress);
                }
                return changed;
            }
        });
        if (changed < counted) {
            shell.output()
                    .remark("not " + action.participle() + ", since they have run again or are gone: "
                            + (counted - changed));
        }
        return shell.print(
                Result.one(Field.everywhere(action.participle(), changed), Field.onlyData("counted", counted)));
    }

    private void change(FailureGroup group, FailureSource source, ItemFilter filter, Progress progress) {
        QueueRef queue = QueueRef.of(group.queue());
        new ItemListing(operations::readNow, group.in(source).count(), Cause.BODY_BYTES)
                .withFullPages()
                .list(queue, source.limit(filter), group.selection(source)::has, jobs -> {
                    IdSteps.sendUntilFull(jobs.stream().map(Seen.Job::of).toList(), step -> send(queue, source, step));
                    progress.reached(changed);
                });
    }

    private QueueCommand request(QueueRef queue, FailureSource source, List<Seen.Job> jobs) {
        return action.equals(Action.DELETE)
                ? new Repair(
                        queue,
                        source.deletion(),
                        jobs.stream().map(job -> new Repair.Target(job.times())).toList())
                : ListedJobs.retry(queue, jobs, action.fromStart());
    }

    private void send(QueueRef queue, FailureSource source, List<Seen.Job> jobs) {
        QueueCommand command = request(queue, source, jobs);
        byte[] reply = operations.changeAnew(command).applied().reply();
        changed += command instanceof Repair
                ? Collections.frequency(ItemOps.REPAIR.decodeReply(reply), Repair.Verdict.CHANGED)
                : ItemOps.RETRY.decodeReply(reply).stream()
                        .flatMap(Optional::stream)
                        .filter(Set.of(ItemState.DEAD, ItemState.DELAYED)::contains)
                        .count();
    }
}
