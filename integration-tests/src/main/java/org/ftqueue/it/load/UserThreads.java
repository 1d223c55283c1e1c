package org.ftqueue.it.load;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;

/** Users who do one thing after the other in the background, each on a thread of its own, until {@link #finish}. */
public class UserThreads implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(120);
    private static final int PAUSE_MILLIS = 40;

    private final ExecutorService threads = Executors.newCachedThreadPool(task -> new Thread(task, "user"));
    private final List<? extends User> users;
    private final List<CompletableFuture<Void>> ends;
    private volatile boolean finishing;
    private volatile boolean idle;

    /** Confined to one thread but for {@link #close}. */
    public interface User extends AutoCloseable {

        /** Does one thing, and returns when its outcome is known. */
        void step(SplittableRandom random) throws InterruptedException;

        /** Takes what is left for it, after everybody's last step, and returns when there is nothing more. */
        default void drain() throws InterruptedException {}

        @Override
        void close();
    }

    /** @param seed decides what each does next */
    public UserThreads(List<? extends User> users, long seed) {
        this.users = List.copyOf(users);
        SplittableRandom seeds = new SplittableRandom(seed);
        List<SplittableRandom> randoms =
                users.stream().map(user -> seeds.split()).toList();
        this.ends = IntStream.range(0, users.size())
                .mapToObj(i -> onThread(() -> live(this.users.get(i), randoms.get(i))))
                .toList();
    }

    /** Sets whether the users begin no further step for now. Returns at once; any thread may call it. */
    public void setIdle(boolean idle) {
        this.idle = idle;
    }

    /** Returns when every user has drained what is its own, after the last step of all. */
    public void finish() throws InterruptedException {
        finishing = true;
        await(ends);
        await(users.stream().map(user -> onThread(user::drain)).toList());
    }

    @Override
    public void close() {
        finishing = true;
        users.forEach(User::close);
        threads.shutdownNow();
    }

    private void live(User user, SplittableRandom random) throws InterruptedException {
        while (!finishing) {
            if (!idle) {
                user.step(random);
            }
            Thread.sleep(random.nextInt(PAUSE_MILLIS));
        }
    }

    private interface Work {
        void run() throws InterruptedException;
    }

    private CompletableFuture<Void> onThread(Work work) {
        CompletableFuture<Void> end = new CompletableFuture<>();
        threads.execute(() -> {
            try {
                work.run();
                end.complete(null);
            } catch (InterruptedException | RuntimeException | AssertionError e) {
                end.completeExceptionally(e);
            }
        });
        return end;
    }

    private static void await(List<CompletableFuture<Void>> all) throws InterruptedException {
        try {
            CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new))
                    .get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new IllegalStateException("a user failed: " + e.getCause(), e.getCause());
        } catch (TimeoutException late) {
            throw new IllegalStateException("users do not come to an end", late);
        }
    }
}
