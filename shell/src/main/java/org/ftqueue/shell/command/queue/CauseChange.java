package org.ftqueue.shell.command.queue;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand;
import org.ftqueue.api.JobCommand.Repair;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.SeenJob;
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
import org.ftqueue.wire.queue.ItemOps;

/** Retries or deletes the jobs that a {@link FailureScan} has counted for one cause, page by page. Used once; blocks. */
final class CauseChange {
    /**
     * What is done to the jobs.
     *
     * @param participle also names their number in JSON
     * @param changes    the states in which the command changes a job
     */
    record Action(
            String verb,
            String participle,
            Set<ItemState> changes,
            BiFunction<QueueRef, List<ItemId>, QueueCommand> command) {
        static final Action DELETE =
                new Action("delete", "deleted", Set.of(ItemState.values()), QueueCommand.DeleteItems::new);

        static Action retry(boolean fromStart) {
            return new Action(
                    "retry",
                    "retried",
                    Set.of(ItemState.DEAD, ItemState.DELAYED),
                    fromStart ? JobCommand.RetryFromStart::new : QueueCommand.RetryItems::new);
        }
    }

    private final Invocation shell;
    private final Action action;
    private final PartialWork work;
    private final Operations operations;
    private long changed;

    /** Whether the cluster compares each job with its listing. */
    private final boolean deletesOnlySeen;

    CauseChange(Invocation shell, Action action) {
        this.shell = shell;
        this.action = action;
        this.deletesOnlySeen = action.equals(Action.DELETE);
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
        int mostIds = IdSteps.mostIds(
                ids -> deletesOnlySeen
                        ? deletion(
                                queue,
                                source,
                                ids.stream().map(id -> new SeenJob(id, 0, 0)).toList())
                        : action.command().apply(queue, ids),
                shell,
                operations);
        new ItemListing(operations::readNow, group.in(source).count(), Cause.BODY_BYTES)
                .withFullPages()
                .list(queue, source.limit(filter), group.selection(source)::has, jobs -> {
                    IdSteps.sendUntilFull(
                            jobs.stream().map(SeenJob::of).toList(), mostIds, step -> send(queue, source, step));
                    progress.reached(changed);
                });
    }

    private static Repair deletion(QueueRef queue, FailureSource source, List<SeenJob> jobs) {
        return new Repair(
                queue, source.deletion(), jobs.stream().map(Repair.Target::new).toList());
    }

    private void send(QueueRef queue, FailureSource source, List<SeenJob> jobs) {
        if (deletesOnlySeen) {
            byte[] reply = operations
                    .changeAnew(deletion(queue, source, jobs))
                    .applied()
                    .reply();
            changed += Collections.frequency(ItemOps.REPAIR.decodeReply(reply), Repair.Verdict.CHANGED);
            return;
        }
        sendIds(queue, jobs.stream().map(SeenJob::id).toList());
    }

    private void sendIds(QueueRef queue, List<ItemId> ids) {
        byte[] reply = operations
                .changeAnew(action.command().apply(queue, ids))
                .applied()
                .reply();
        changed += ItemOps.RETRY.decodeReply(reply).stream()
                .flatMap(Optional::stream)
                .filter(action.changes()::contains)
                .count();
    }
}
