package org.ftqueue.it.load.work;

import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.ftqueue.it.check.work.WorkOperation.SetPaused;
import org.ftqueue.it.load.UserThreads;

/** Pauses and resumes one queue in turn, and sometimes sends the same request twice. */
final class Pauser implements UserThreads.User {
    static final Rhythm MOSTLY = new Rhythm(12_000, 1_000);
    static final Rhythm HALF_OF_THE_TIME = new Rhythm(1_500, 1_500);
    static final Rhythm RARELY = new Rhythm(200, 5_000);

    private static final int CHANGES_PER_REPETITION = 4;

    private final WorkClient client;
    private final WorkRecorder recorder;
    private final int queue;
    private final Rhythm rhythm;
    private boolean paused;
    private long nextChangeNanos;

    /** The longest time that the queue stays in each state; the shortest is half of it. */
    record Rhythm(int pausedMillis, int runningMillis) {}

    Pauser(WorkClient client, WorkRecorder recorder, int queue, Rhythm rhythm) {
        this.client = client;
        this.recorder = recorder;
        this.queue = queue;
        this.rhythm = rhythm;
        this.nextChangeNanos = recorder.now();
    }

    @Override
    public void step(SplittableRandom random) {
        if (recorder.now() < nextChangeNanos) {
            return;
        }
        paused = !paused;
        client.perform(new SetPaused(queue, paused));
        if (random.nextInt(CHANGES_PER_REPETITION) == 0) {
            client.perform(new SetPaused(queue, paused));
        }
        int longest = paused ? rhythm.pausedMillis() : rhythm.runningMillis();
        nextChangeNanos = recorder.now() + TimeUnit.MILLISECONDS.toNanos(random.nextInt(longest / 2, longest));
    }

    @Override
    public void close() {
        client.close();
    }
}
