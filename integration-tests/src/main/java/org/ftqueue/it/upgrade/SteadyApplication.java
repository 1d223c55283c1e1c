package org.ftqueue.it.upgrade;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.FTQueue;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.client.Worker;

/**
 * A program as users write them: pushes one number after the other into a queue of its own, pops each again, and has a worker
 * answer it, until something comes on its standard input. Uses only what the manual of the previous release shows.
 */
final class SteadyApplication {
    private static final int PAUSE_MILLIS = 10;
    private static final QueueRef JOBS = QueueRef.of(Label.of("java.jobs"));
    private static final QueueRef RESULTS = QueueRef.of(Label.of("java.results"));

    private SteadyApplication() {}

    /** @param arguments addresses of nodes, and the label of the queue */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        ClientOptions options =
                ClientOptions.of(NodeAddress.parseList(arguments[0])).withDeadline(Duration.ofMinutes(1));
        int last = 0;
        long longestNanos = 0;
        try (FtqClient client = FtqClient.connect(options);
                Worker worker = client.work("java.jobs", item -> item.push("java.results", item.text()))) {
            FTQueue queue = client.queue();
            int id = queue.qCreate(Integer.parseInt(arguments[1]));
            while (System.in.available() == 0) {
                long begun = System.nanoTime();
                queue.qPush(id, ++last);
                int popped = queue.qPop(id);
                if (popped != last) {
                    throw new IllegalStateException("popped " + popped + " after a push of " + last);
                }
                client.push(JOBS, List.of(Item.of(Integer.toString(last)))).join();
                String result = Item.text(
                        client.pop(RESULTS, 1, Duration.ofMinutes(1)).join().get(0));
                if (Integer.parseInt(result) != last) {
                    throw new IllegalStateException("job " + last + " has the result " + result);
                }
                longestNanos = Math.max(longestNanos, System.nanoTime() - begun);
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            }
            worker.stop();
        }
        System.out.println(last + " numbers pushed, popped and answered, each within "
                + TimeUnit.NANOSECONDS.toMillis(longestNanos) + " ms");
    }
}
