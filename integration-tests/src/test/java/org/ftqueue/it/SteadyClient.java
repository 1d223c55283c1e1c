package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.Awaitility;
import org.ftqueue.it.check.Ending;
import org.ftqueue.it.check.Operation;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.load.RecordingClient;

/** Pushes one item after the other; remembers the first push that was not done, and the longest wait for one. */
final class SteadyClient implements AutoCloseable {

    private final RecordingClient client;
    private final int queue;
    private final Thread thread = new Thread(this::run, "steady-client");
    private final AtomicLong answers = new AtomicLong();
    private final AtomicReference<Ending> notDone = new AtomicReference<>();
    private volatile long longestNanos;
    private volatile boolean finished;

    SteadyClient(RecordingClient client) {
        this.client = client;
        Ending created = client.perform(new Operation.Create("steady")).join();
        this.queue = (int) ((Result.Number) ((Ending.Answered) created).result()).value();
        thread.start();
    }

    private void run() {
        while (!finished) {
            long sentNanos = System.nanoTime();
            Ending ending = client.perform(new Operation.Push(queue, List.of(client.nextValue())))
                    .join();
            longestNanos = Math.max(longestNanos, System.nanoTime() - sentNanos);
            if (!(ending instanceof Ending.Answered answered && answered.result() instanceof Result.Number)) {
                notDone.compareAndSet(null, ending);
            }
            answers.incrementAndGet();
        }
    }

    void awaitFurtherAnswers(long count) {
        long goal = answers.get() + count;
        Awaitility.await(count + " more answers")
                .pollInterval(Duration.ofMillis(10))
                .until(() -> answers.get() >= goal);
    }

    /** What it has seen; fails if a push was refused, or nobody knows whether it was done. */
    String finish() throws InterruptedException {
        finished = true;
        thread.join();
        assertThat(notDone.get()).isNull();
        return answers.get() + " answers, longest wait "
                + Duration.ofNanos(longestNanos).toMillis() + " ms";
    }

    @Override
    public void close() {
        finished = true;
    }
}
