package org.ftqueue.it.load.job;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.check.work.JobOperation.KeepDone;
import org.ftqueue.it.check.work.JobOperation.MakeFair;
import org.ftqueue.it.check.work.JobOperation.OpenBatch;

/**
 * The queues of a {@link JobLoad}, by their ids. All keep their done items, and deliver an item any number of times.
 *
 * @param shared    is fair
 * @param followUps gets the follow-ups of all batches
 * @param standing  only {@link StandingJobs} use it
 * @param standingFair only {@link StandingTenants} use it
 * @param converted only {@link Conversions} use it
 * @param standingLong only {@link StandingLongJobs} use it
 * @param blocksBatches whether the cluster has the level for batches that failed members block
 */
record JobQueues(
        Source plain,
        Source shared,
        int followUps,
        int standing,
        int standingFair,
        int converted,
        int standingLong,
        boolean blocksBatches) {
    /** Of each tenant without overrides. */
    static final int MAX_LEASED = 2;

    /** Of each tenant. */
    static final int MAX_ITEMS = 12;

    private static final int TENANTS = 5;
    private static final String FOLLOW_UPS = "jobs.follow-ups";
    private static final int KEEP_STANDING_MILLIS = (int) TimeUnit.DAYS.toMillis(7);

    /** In a fault run nearly each done item has a chunk of its own, which a node that was away must fetch. */
    private static final int KEEP_OTHERS_MILLIS = 4_000;

    /** A queue that producers push to, and its own dead-letter queue, which no worker serves. */
    record Source(int id, int deadLetters) {}

    /** @param creator creates the queue with a label, and returns its id */
    static JobQueues create(ToIntFunction<String> creator, JobClient client, boolean blocksBatches) {
        Function<String, Source> source =
                label -> new Source(creator.applyAsInt(label), creator.applyAsInt(label + ".dead"));
        JobQueues queues = new JobQueues(
                source.apply("jobs.plain"),
                source.apply("jobs.shared"),
                creator.applyAsInt(FOLLOW_UPS),
                creator.applyAsInt("jobs.standing"),
                creator.applyAsInt("jobs.standing-fair"),
                creator.applyAsInt("jobs.converted"),
                source.apply("jobs.standing-long").id(),
                blocksBatches);
        FtqClient library = client.work().library();
        for (int queue : queues.served()) {
            library.setOptions(QueueRef.of(queue), new QueueOptions(0, Optional.empty()))
                    .join();
            boolean standing = queue == queues.standing || queue == queues.standingFair || queue == queues.standingLong;
            client.work().require(new KeepDone(queue, standing ? KEEP_STANDING_MILLIS : KEEP_OTHERS_MILLIS));
        }
        client.work().require(new MakeFair(queues.shared.id(), MAX_LEASED, MAX_ITEMS));
        client.work().require(new MakeFair(queues.shared.deadLetters(), 0, 0));
        client.work().require(new MakeFair(queues.standingFair, MAX_LEASED, MAX_ITEMS));
        return queues;
    }

    /** Returns the names of {@link #anyTenant}. */
    static List<String> tenants() {
        return IntStream.range(0, TENANTS).mapToObj(number -> "t" + number).toList();
    }

    /** Returns all but the dead-letter queues. */
    List<Integer> served() {
        return List.of(plain.id(), shared.id(), followUps, standing, standingFair, converted, standingLong);
    }

    Source anySource(SplittableRandom random) {
        return random.nextInt(3) == 0 ? plain : shared;
    }

    static String anyTenant(SplittableRandom random) {
        return tenants().get(random.nextInt(TENANTS));
    }

    /** Returns the group of a push to this queue; mostly a tenant if it is fair, and otherwise none. */
    Optional<String> anyGroup(int queue, SplittableRandom random) {
        return queue == shared.id() && random.nextInt(TENANTS + 1) > 0
                ? Optional.of(anyTenant(random))
                : Optional.empty();
    }

    /** Returns the opening of a batch that is named after the value of its follow-up. */
    OpenBatch newBatch(int value, Optional<String> parent) {
        return newBatch(value, parent, value % 3 == 0 || value % 16 == 0 || !blocksBatches);
    }

    OpenBatch newBatch(int value, Optional<String> parent, boolean always) {
        // Each has a group of its own, since their queue is not fair.
        Optional<String> group = Optional.of("f" + value).filter(key -> value % 8 == 0);
        return new OpenBatch("b" + value, followUps, FOLLOW_UPS, value, parent, group, always);
    }
}
