package org.ftqueue.shell.command.queue.repair;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.JobCommand.Repair;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.wire.queue.ItemOps;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.IdSteps;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.PartialWork;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;

/** Sends new bodies of dead letters in requests that the cluster accepts, and counts the verdicts. Used once; methods block. */
public final class RepairSteps {
    /** The opcode, the longest label with its kind and length, the action and the count. */
    private static final int REQUEST_HEAD_BYTES = 6 + Label.MAX_BYTES;

    private final QueueRef queue;
    private final boolean fromStart;
    private final Invocation shell;
    private final Operations operations;
    private final List<Repair.Target> waiting = new ArrayList<>();
    private final Map<Repair.Verdict, LeftAlone> leftAlone = new EnumMap<>(Repair.Verdict.class);
    private final int maxBytes;
    private Optional<Operations.Done> last = Optional.empty();
    private long waitingBytes;
    private long repaired;

    private record LeftAlone(ItemId first, long count) {}

    public RepairSteps(QueueRef queue, boolean fromStart, Invocation shell, Operations operations) {
        this.queue = queue;
        this.fromStart = fromStart;
        this.shell = shell;
        this.operations = operations;
        OptionalInt frame = operations.frameLimit();
        this.maxBytes = frame.isPresent() ? frame.getAsInt() - REQUEST_HEAD_BYTES : QueueCommand.MAX_BATCH_BYTES;
    }

    /** Adds a job to the next request. Sends the earlier jobs first if that request is full. */
    public void add(Repair.Target job) {
        int bytes = Repair.Target.HEAD_BYTES + job.body().length;
        if (waiting.size() == QueueCommand.MAX_IDS || waitingBytes + bytes > maxBytes) {
            flush();
        }
        waiting.add(job);
        waitingBytes += bytes;
    }

    /** Sends the jobs that were added. Throws a {@link Failure} at the first that does not fit its queue. */
    public void flush() {
        IdSteps.sendUntilFull(waiting, this::send);
        waiting.clear();
        waitingBytes = 0;
    }

    private void send(List<Repair.Target> jobs) {
        Operations.Done done = operations.changeAnew(
                new Repair(queue, fromStart ? Repair.Action.RETRY_FROM_START : Repair.Action.RETRY, jobs));
        last = Optional.of(done);
        List<Repair.Verdict> verdicts =
                ItemOps.REPAIR.decodeReply(done.applied().reply());
        for (int i = 0; i < jobs.size(); i++) {
            if (verdicts.get(i) != Repair.Verdict.CHANGED) {
                leftAlone.merge(
                        verdicts.get(i),
                        new LeftAlone(jobs.get(i).seen().id(), 1),
                        (before, one) -> new LeftAlone(before.first(), before.count() + 1));
            } else if (repaired++ == 0) {
                RetryNotes.newBody(fromStart, shell.output());
            }
        }
    }

    /** Adds to a failure how many jobs were repaired before it. */
    public Failure position(Failure failure) {
        return repaired == 0 && failure.isDefinite()
                ? failure.because(failure.getMessage() + "; no dead letter was changed")
                : PartialWork.repeatable(failure, repaired, "job", "retried");
    }

    /**
     * Prints how many jobs were repaired, after a field of the caller.
     *
     * @throws Failure if a job was left alone
     */
    public ExitCode print(Field first) {
        if (!leftAlone.isEmpty()) {
            throw new Failure(
                    ExitCode.REJECTED,
                    leftAlone.entrySet().stream()
                            .map(each -> each.getValue().count() + " " + words(each.getKey()) + " ("
                                    + each.getValue().first() + (each.getValue().count() > 1 ? ", …)" : ")"))
                            .collect(
                                    Collectors.joining(
                                            ", ",
                                            PartialWork.counted(repaired, "job") + " retried; left alone: ",
                                            "; an earlier run may have repaired them, or they are of another queue; 'ftq queue items --state dead' lists what is still dead")));
        }
        Field retried = Field.everywhere("retried", repaired);
        return last.isPresent()
                ? operations.print(last.get(), first, retried)
                : shell.print(Result.one(first, retried));
    }

    private static String words(Repair.Verdict verdict) {
        return switch (verdict) {
            case CHANGED -> "retried";
            case GONE -> "done or not in this queue";
            case FAILED_AGAIN -> "failed again";
            case OTHER_STATE -> "waiting or running";
            case UNKNOWN -> "left for a reason that this version of ftq does not know";
        };
    }
}
