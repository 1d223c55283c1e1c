package org.ftqueue.it.load.work;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.ftqueue.it.check.Ending;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.WorkOperation.Push;
import org.ftqueue.it.load.UserThreads;

/** Has work for others: some of it for later, some under a key, which it now and then pushes again. */
final class Pusher implements UserThreads.User {
    private static final int MOST_READY = 60;

    /** Groups deliver slowly, so their pusher also waits longer. */
    private static final int MOST_READY_IN_GROUPS = 30;

    private static final int LONGEST_DELAY_MILLIS = 1_000;
    private static final int PUSHES_PER_UNGROUPED = 5;

    private final RecordedWork client;
    private final WorkRecorder recorder;
    private final int queue;
    private final int groups;
    private long ready;

    Pusher(RecordedWork client, WorkRecorder recorder, int queue) {
        this(client, recorder, queue, 0);
    }

    /** @param groups how many groups most of its items are spread over; 0 for none */
    Pusher(RecordedWork client, WorkRecorder recorder, int queue, int groups) {
        this.groups = groups;
        this.client = client;
        this.recorder = recorder;
        this.queue = queue;
    }

    @Override
    public void step(SplittableRandom random) {
        if (ready > (groups == 0 ? MOST_READY : MOST_READY_IN_GROUPS)) {
            // The workers have enough to do; the next push tells whether they still have.
            ready -= random.nextInt(groups == 0 ? MOST_READY / 4 : 2);
            return;
        }
        int die = random.nextInt(10);
        if (die == 0) {
            Optional<String> key = Optional.of("key-" + recorder.nextValue());
            push(1, 0, key, random);
            push(1, 0, key, random);
        } else {
            push(
                    1 + random.nextInt(3),
                    die < 3 ? 1 + random.nextInt(LONGEST_DELAY_MILLIS) : 0,
                    Optional.empty(),
                    random);
        }
    }

    private void push(int count, long delayMillis, Optional<String> key, SplittableRandom random) {
        List<Integer> values =
                IntStream.range(0, count).mapToObj(i -> recorder.nextValue()).toList();
        Optional<String> group = groups == 0 || random.nextInt(PUSHES_PER_UNGROUPED) == 0
                ? Optional.empty()
                : Optional.of("g" + random.nextInt(groups));
        Ending ending = client.perform(new Push(queue, values, delayMillis, key, group, random.nextBoolean()));
        if (ending instanceof Ending.Answered answered && answered.result() instanceof Result.Number number) {
            ready = number.value();
        } else if (ending instanceof Ending.Answered answered && answered.result() instanceof Result.Stored stored) {
            ready = stored.ready();
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
