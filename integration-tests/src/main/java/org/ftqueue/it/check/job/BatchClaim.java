package org.ftqueue.it.check.job;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Reason;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.JobOperation.ShowBatch;
import org.ftqueue.it.check.work.WorkEvent;
import org.ftqueue.it.check.work.WorkOperation.Purge;
import org.ftqueue.it.check.work.WorkOperation.Push;

/**
 * A follow-up comes once, when its batch is closed and no member is pending. It has the counts of that moment. A failed member blocks a
 * batch that was neither opened nor closed with {@code always}.
 */
final class BatchClaim extends Claim {
    private static final String FOLLOW_UPS = "follow-ups";
    private static final String MIXED = "follow-ups with done and failed members";
    private static final String READS = "reads of a batch";

    private final Map<Batch, ItemId> followUpIds = new HashMap<>();

    BatchClaim(JobModel model) {
        super(model, "Each batch had one follow-up, with exact counts", FOLLOW_UPS, MIXED, READS);
    }

    @Override
    void answered(WorkEvent event) {
        if (event.operation() instanceof ShowBatch show
                && (event.isApplied() || event.isRejected(Reason.NO_SUCH_BATCH))) {
            shown(event, model.batch(show.name()));
        } else if (event.operation() instanceof Push push && push.job().batch().isPresent()) {
            added(event, model.batch(push.job().batch().get()));
        } else if (event.operation() instanceof Purge purge) {
            model.queue(purge.queue())
                    .jobs()
                    .flatMap(job -> job.followUpOf.stream())
                    .findFirst()
                    .ifPresent(batch -> violated(event, "no follow-up of " + batch));
        }
    }

    /** A cluster that is short of space forgets finished batches. */
    private void shown(WorkEvent event, Optional<Batch> batch) {
        count(READS);
        boolean right = event.isApplied()
                ? batch.map(BatchClaim::fields)
                        .filter(event.answer().result()::equals)
                        .isPresent()
                : batch.filter(known -> known.state != BatchInfo.State.FINISHED).isEmpty();
        if (!right) {
            violated(event, "expected " + batch.map(Batch::toString).orElse("no batch"));
        }
    }

    private static Result.Fields fields(Batch batch) {
        Batch.Counts counts = batch.counts();
        return Result.Fields.NONE
                .with("state", batch.state.word())
                .with("pending", counts.pending())
                .with("done", counts.done())
                .with("failed", counts.failed());
    }

    private void added(WorkEvent push, Optional<Batch> batch) {
        boolean open =
                batch.filter(known -> known.state == BatchInfo.State.OPEN).isPresent();
        if (open && (push.isRejected(Reason.BATCH_CLOSED) || push.isRejected(Reason.NO_SUCH_BATCH))) {
            violated(push, "an open batch refused a member");
        } else if (!open && push.isApplied()) {
            violated(push, "a producer added to a batch that is not open");
        }
    }

    @Override
    void delivered(WorkEvent take, Result.Delivery delivery, Job job) {
        Optional<String> running = job.memberOf
                .filter(batch -> batch.followUp.state == Job.State.PLANNED)
                .map(batch -> batch.name);
        if (!delivery.fields().get("in").equals(running)) {
            violated(take, job + " is a member of " + running.orElse("no running batch"));
        }
        job.followUpOf.ifPresent(batch -> followedUp(take, delivery, batch));
    }

    private void followedUp(WorkEvent take, Result.Delivery delivery, Batch batch) {
        Batch.Counts counts = batch.counts();
        Result.Fields expected = Result.Fields.NONE
                .withAny("in", delivery.fields().get("in"))
                .withAny("group", delivery.fields().get("group"))
                .withAny("saved", delivery.fields().get("saved"))
                .with("batch", batch.name)
                .with("done", counts.done())
                .with("failed", counts.failed());
        ItemId id = delivery.id().orElseThrow();
        ItemId earlier = followUpIds.putIfAbsent(batch, id);
        if (batch.state != BatchInfo.State.FINISHED) {
            violated(take, "a follow-up of " + batch);
        } else if (!delivery.fields().equals(expected)) {
            violated(take, "wrong counts; expected those of " + batch);
        } else if (earlier == null) {
            count(FOLLOW_UPS);
            if (counts.done() > 0 && counts.failed() > 0) {
                count(MIXED);
            }
        } else if (!earlier.equals(id)) {
            violated(take, "a second follow-up of " + batch + ", after " + earlier);
        }
    }
}
