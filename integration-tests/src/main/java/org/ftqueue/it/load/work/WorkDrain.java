package org.ftqueue.it.load.work;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Rate;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.it.check.Ending;
import org.ftqueue.it.check.work.WorkOperation.Purge;
import org.ftqueue.it.check.work.WorkOperation.SetPace;
import org.ftqueue.it.check.work.WorkOperation.SetPaused;
import org.ftqueue.it.check.work.WorkOperation.Take;

/** Takes everything that is left, so that what was lost can be told from what was only not done yet. */
public final class WorkDrain {
    /** Since the last item that came. Longer than any lease, and for a busy machine. */
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private static final int ITEMS_AT_ONCE = 500;
    private static final int PAUSE_MILLIS = 20;

    private WorkDrain() {}

    /**
     * Resumes the queues that the history paused, and lifts their limits. Takes also what is leased or delayed, as soon as it is ready.
     * Then purges the queues of the history, which answers that nothing was left, or how much.
     */
    public static void all(ClientOptions options, WorkRecorder recorder) throws InterruptedException {
        try (WorkClient client = new WorkClient(options, recorder)) {
            all(client, recorder, false);
        }
    }

    /** Does the same with this client; {@code forIds} says whether the items come with their records. */
    public static void all(WorkClient client, WorkRecorder recorder, boolean forIds) throws InterruptedException {
        List<Integer> queues = recorder.queueIds();
        recorder.everPaused().forEach(queue -> client.perform(new SetPaused(queue, false)));
        recorder.everPaced().forEach(queue -> client.require(new SetPace(queue, Rate.NONE, 0)));
        long end = recorder.now() + PATIENCE.toNanos();
        while (!queues.stream().allMatch(queue -> isEmpty(client, queue)) && recorder.now() < end) {
            // Groups whose items are on disk deliver only a few at a time.
            if (client.take(new Take(queues, ITEMS_AT_ONCE, 0, forIds), Duration.ZERO)
                    .isEmpty()) {
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            } else {
                end = recorder.now() + PATIENCE.toNanos();
            }
        }
        for (int queue : queues) {
            Ending ending = client.perform(new Purge(queue));
            if (!(ending instanceof Ending.Answered)) {
                throw new IllegalStateException("queue " + queue + " cannot be purged: " + ending);
            }
        }
    }

    private static boolean isEmpty(WorkClient client, int queue) {
        QueueDetails details = client.library().details(QueueRef.of(queue)).join();
        return details.summary().size() + details.leased() + details.delayed() == 0;
    }
}
