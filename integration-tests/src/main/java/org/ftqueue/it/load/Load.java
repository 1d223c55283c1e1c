package org.ftqueue.it.load;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.it.check.Ending;
import org.ftqueue.it.check.Operation;
import org.ftqueue.it.check.Result;

/** Clients that keep a cluster busy in the background, until {@link #finish}. */
public final class Load implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int IDLE_MILLIS = 100;

    private final List<RecordingClient> clients = new ArrayList<>();
    private final List<CompletableFuture<Void>> loops = new ArrayList<>();
    private final ScheduledExecutorService executor =
            Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "load"));
    private final Map<RecordingClient, Pushed> latestPushes = new ConcurrentHashMap<>();
    private final Recorder recorder;
    private final long pauseMillis;
    private final OperationMix mix;
    private volatile boolean finishing;
    private volatile boolean idle;
    private volatile boolean gaveUp;

    /** An acknowledged push: when it was invoked, and its log index. */
    private record Pushed(long invoked, long index) {}

    private Load(Workload workload, ClientOptions options, Recorder recorder) {
        this.recorder = recorder;
        this.pauseMillis = workload.pauseMillis();
        for (int i = 0; i < workload.clients(); i++) {
            clients.add(new RecordingClient(options, recorder));
        }
        mix = new OperationMix(createQueues(clients.get(0), workload.queues()));
        SplittableRandom seeds = new SplittableRandom(workload.seed());
        for (RecordingClient client : clients) {
            for (int i = 0; i < workload.outstanding(); i++) {
                CompletableFuture<Void> finished = new CompletableFuture<>();
                loops.add(finished);
                step(client, seeds.split(), finished);
            }
        }
    }

    /** Creates the queues and starts the clients. */
    public static Load start(Workload workload, ClientOptions options, Recorder recorder) {
        return new Load(workload, options, recorder);
    }

    /** Sets whether the clients begin no further operation for now. Returns at once; any thread may call it. */
    public void setIdle(boolean idle) {
        this.idle = idle;
    }

    /** Returns whether the clients keep sending requests. Any thread may call it. */
    public boolean isActive() {
        return !idle && !finishing;
    }

    /**
     * Returns the log index of a push that was invoked after this time of the recorder; empty until each client has had such a push
     * acknowledged. Any thread may call it.
     */
    public OptionalLong pushedSince(long nanos) {
        List<Pushed> recent = latestPushes.values().stream()
                .filter(push -> push.invoked() > nanos)
                .toList();
        return recent.size() < clients.size()
                ? OptionalLong.empty()
                : recent.stream().mapToLong(Pushed::index).min();
    }

    /** Lets the clients finish what they have begun; returns when every operation is in the history. */
    public void finish() {
        finishing = true;
        CompletableFuture<Void> all = CompletableFuture.allOf(loops.toArray(CompletableFuture<?>[]::new));
        all.copy().orTimeout(PATIENCE.toMillis(), TimeUnit.MILLISECONDS).exceptionally(late -> {
            gaveUp = true;
            clients.forEach(RecordingClient::giveUp);
            return null;
        });
        all.join();
    }

    /** As {@link #finish}, but throws an {@link IllegalStateException} if it had to give up on a request. */
    public void finishWithAnswers() {
        finish();
        if (gaveUp) {
            throw new IllegalStateException(
                    "a request had no answer " + PATIENCE.toSeconds() + " s after the last fault",
                    new TimeoutException());
        }
    }

    @Override
    public void close() {
        finishing = true;
        clients.forEach(RecordingClient::close);
        executor.shutdownNow();
    }

    private void stepOrFail(RecordingClient client, SplittableRandom random, CompletableFuture<Void> finished) {
        try {
            step(client, random, finished);
        } catch (RuntimeException e) {
            finished.completeExceptionally(e);
        }
    }

    private void step(RecordingClient client, SplittableRandom random, CompletableFuture<Void> finished) {
        if (finishing) {
            finished.complete(null);
            return;
        }
        if (idle) {
            executor.schedule(() -> stepOrFail(client, random, finished), IDLE_MILLIS, TimeUnit.MILLISECONDS);
            return;
        }
        Operation operation = mix.next(random, client::nextValue);
        long invoked = recorder.now();
        client.perform(operation)
                .thenAccept(ending -> {
                    learn(operation, ending);
                    if (operation instanceof Operation.Push
                            && ending instanceof Ending.Answered answer
                            && !(answer.result() instanceof Result.Rejected)) {
                        latestPushes.put(
                                client, new Pushed(invoked, answer.position().index()));
                    }
                    executor.schedule(() -> stepOrFail(client, random, finished), pauseMillis, TimeUnit.MILLISECONDS);
                })
                .exceptionally(failure -> {
                    finished.completeExceptionally(failure);
                    return null;
                });
    }

    private void learn(Operation operation, Ending ending) {
        if (operation instanceof Operation.Create
                && ending instanceof Ending.Answered answered
                && answered.result() instanceof Result.Number id) {
            mix.addPassing((int) id.value());
        }
    }

    private static List<Integer> createQueues(RecordingClient client, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> client.create("lasting-" + i))
                .toList();
    }
}
