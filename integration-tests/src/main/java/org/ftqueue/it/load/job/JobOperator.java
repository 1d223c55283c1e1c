package org.ftqueue.it.load.job;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Rate;
import org.ftqueue.it.check.work.JobOperation.CloseBatchAlways;
import org.ftqueue.it.check.work.JobOperation.MoveBack;
import org.ftqueue.it.check.work.JobOperation.MoveTenantBack;
import org.ftqueue.it.check.work.JobOperation.PurgeTenant;
import org.ftqueue.it.check.work.JobOperation.RemoveBatch;
import org.ftqueue.it.check.work.JobOperation.SetGroup;
import org.ftqueue.it.check.work.JobOperation.SetTenantPaused;
import org.ftqueue.it.check.work.JobOperation.ShowBatch;
import org.ftqueue.it.check.work.JobOperation.ShowGroup;
import org.ftqueue.it.check.work.JobOperation.ShowItem;
import org.ftqueue.it.check.work.JobOperation.ShowQueue;
import org.ftqueue.it.check.work.JobOperation.UnsetGroup;
import org.ftqueue.it.check.work.WorkOperation;
import org.ftqueue.it.check.work.WorkOperation.Cancel;
import org.ftqueue.it.check.work.WorkOperation.Delete;
import org.ftqueue.it.check.work.WorkOperation.Retry;
import org.ftqueue.it.check.work.WorkOperation.RetryFromStart;
import org.ftqueue.it.load.UserThreads;

/** Reads results, batches and tenants, and changes them while the workers go on. Each of its commands is one row of a table. */
final class JobOperator implements UserThreads.User {
    private static final Rate RATE = Rate.perSecond(5);

    private final JobClient client;

    /** Each action as often as its weight says. */
    private final List<Action> actions = new ArrayList<>();

    private interface Action {
        /** Returns empty if there is nothing to act on yet. */
        Optional<WorkOperation> next(SplittableRandom random);
    }

    JobOperator(JobClient client, JobQueues queues, Seen<ItemId> ids, Seen<String> batches) {
        this.client = client;
        add(16, random -> ids.any(random).map(id -> new ShowItem(id.queueId(), id)));
        add(3, random -> ids.any(random).map(id -> new Delete(id.queueId(), List.of(id))));
        add(4, random -> ids.any(random).map(id -> new Retry(id.queueId(), List.of(id))));
        add(
                2,
                random -> Optional.of(queues.anySource(random))
                        .map(queue -> new MoveBack(queue.deadLetters(), queue.id(), 1 + random.nextInt(4))));
        add(1, random -> Optional.of(new ShowQueue(queues.anySource(random).id())));
        add(6, random -> batches.any(random).map(ShowBatch::new));
        add(1, random -> batches.any(random).map(RemoveBatch::new));
        if (queues.blocksBatches()) {
            add(2, random -> batches.any(random).map(CloseBatchAlways::new));
        }
        JobQueues.Source fair = queues.shared();
        add(3, random -> Optional.of(new ShowGroup(fair.id(), JobQueues.anyTenant(random))));
        add(1, random -> Optional.of(anyOverrides(fair.id(), random)));
        add(1, random -> Optional.of(new UnsetGroup(fair.id(), JobQueues.anyTenant(random))));
        add(4, random -> ids.any(random).map(id -> new Cancel(id.queueId(), List.of(id))));
        add(4, random -> ids.any(random).map(id -> new RetryFromStart(id.queueId(), List.of(id))));
        add(
                3,
                random -> Optional.of(
                        new SetTenantPaused(fair.id(), JobQueues.anyTenant(random), random.nextInt(5) == 0)));
        add(1, random -> Optional.of(new PurgeTenant(fair.id(), JobQueues.anyTenant(random))));
        add(
                1,
                random -> Optional.of(new MoveTenantBack(
                        fair.deadLetters(), fair.id(), JobQueues.anyTenant(random), 1 + random.nextInt(4))));
    }

    private void add(int weight, Action action) {
        actions.addAll(Collections.nCopies(weight, action));
    }

    private static SetGroup anyOverrides(int queue, SplittableRandom random) {
        return new SetGroup(
                queue,
                JobQueues.anyTenant(random),
                random.nextInt(4),
                random.nextBoolean() ? RATE : Rate.NONE,
                GroupOverrides.DEFAULT_PRIORITY + random.nextInt(-1, 2));
    }

    @Override
    public void step(SplittableRandom random) {
        actions.get(random.nextInt(actions.size())).next(random).ifPresent(client::attempt);
    }

    @Override
    public void close() {
        client.close();
    }
}
