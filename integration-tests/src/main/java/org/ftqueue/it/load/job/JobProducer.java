package org.ftqueue.it.load.job;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.ftqueue.api.ItemId;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.JobOperation.CloseBatch;
import org.ftqueue.it.check.work.JobOperation.OpenBatch;
import org.ftqueue.it.check.work.JobOptions;
import org.ftqueue.it.check.work.WorkOperation.Push;
import org.ftqueue.it.load.UserThreads;

/** Pushes jobs for all tenants: some in its current batch, some with one of a few unique keys, and some with both. */
final class JobProducer implements UserThreads.User {
    private static final int UNIQUE_KEYS = 6;
    private static final int STEPS_PER_BATCH = 8;
    private static final int LONGEST_DELAY_MILLIS = 500;

    /** A longer queue gets a push only now and then. */
    private static final int MOST_READY = 40;

    private final JobClient client;
    private final JobQueues queues;
    private final Seen<ItemId> ids;
    private final Seen<String> batches;
    private final boolean keysCanLast;
    private final Map<Integer, Long> ready = new HashMap<>();
    private Optional<OpenBatch> current = Optional.empty();

    JobProducer(JobClient client, JobQueues queues, Seen<ItemId> ids, Seen<String> batches, boolean keysCanLast) {
        this.keysCanLast = keysCanLast;
        this.client = client;
        this.queues = queues;
        this.ids = ids;
        this.batches = batches;
    }

    @Override
    public void step(SplittableRandom random) {
        int queue = queues.anySource(random).id();
        if (ready.merge(queue, -1L, Long::sum) > MOST_READY) {
            return;
        }
        if (current.isEmpty()) {
            OpenBatch open = queues.newBatch(client.nextValue(), Optional.empty());
            current = client.attempt(open).map(applied -> open);
            batches.add(open.name());
        }
        Optional<String> batch = current.map(OpenBatch::name);
        if (random.nextInt(STEPS_PER_BATCH) == 0) {
            // The push below then tries a batch that is closed.
            drain();
        }
        push(queue, batch.filter(name -> random.nextBoolean()), random);
        if (keysCanLast && random.nextBoolean()) {
            // A job runs only briefly, so it takes many pushes of one key to meet it then.
            client.attempt(client.newJobs(
                    queue, 1, 0, queues.anyGroup(queue, random), JobOptions.NONE.uniqueUntilDone("lasting")));
        }
    }

    private void push(int queue, Optional<String> batch, SplittableRandom random) {
        JobOptions options = batch.map(JobOptions.NONE::inBatch).orElse(JobOptions.NONE);
        boolean unique = random.nextInt(3) == 0;
        Push push = client.newJobs(
                queue,
                unique ? 1 : 1 + random.nextInt(4),
                random.nextInt(8) == 0 ? 1 + random.nextInt(LONGEST_DELAY_MILLIS) : 0,
                queues.anyGroup(queue, random),
                unique ? withKey(options, random) : options);
        if (client.attempt(push).orElse(null) instanceof Result.Stored stored && stored.ready() >= 0) {
            ready.put(queue, stored.ready());
            ids.add(stored.ids().get(0));
        }
    }

    private JobOptions withKey(JobOptions options, SplittableRandom random) {
        String key = "k" + random.nextInt(UNIQUE_KEYS);
        return keysCanLast && random.nextInt(3) == 0
                ? options.uniqueUntilDone(key)
                : options.uniqueBy(key, random.nextBoolean());
    }

    /** Closes the current batch. */
    @Override
    public void drain() {
        // A batch whose closing was refused stays open, and must have no follow-up.
        current.ifPresent(batch -> client.attempt(new CloseBatch(batch.name())));
        current = Optional.empty();
    }

    @Override
    public void close() {
        client.close();
    }
}
