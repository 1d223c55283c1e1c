package org.ftqueue.it.load;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.ScheduleInfo;
import org.ftqueue.api.Timetable;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.check.ScheduleCheck;

/**
 * An operator who pauses, replaces and resumes a schedule throughout a run, at level 8. The schedule is due every second, and its items
 * are judged at the end. For one thread; its methods block.
 */
public final class PausedSchedule implements AutoCloseable {
    private static final String NAME = "often-paused";
    private static final Label LABEL = Label.of(NAME);
    private static final QueueRef QUEUE = QueueRef.of(LABEL);
    private static final ScheduleDefinition DEFINITION =
            new ScheduleDefinition(NAME, Timetable.every(Duration.ofSeconds(1)), LABEL, Item.of("tick"));
    private static final int LONGEST_PHASE_MILLIS = 3_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int ITEMS_AT_ONCE = 500;
    private static final int MOST_VIOLATIONS = 10;

    private final ClientOptions options;
    private final List<ScheduleCheck.Pause> pauses = new ArrayList<>();
    private final List<Incident> violations = new ArrayList<>();
    private Optional<UserThreads> running = Optional.empty();

    /** Prepares a client with these options. */
    public PausedSchedule(ClientOptions options) {
        this.options = options;
    }

    /** Creates the queue, adds the schedule, and starts the operator. */
    public void start(RecordingClient creator, long seed) {
        creator.create(NAME);
        creator.library().addSchedule(DEFINITION).join();
        running = Optional.of(new UserThreads(List.of(new Operator()), seed));
    }

    /** Sets whether the operator begins no further pause. */
    public void setIdle(boolean idle) {
        running.ifPresent(threads -> threads.setIdle(idle));
    }

    private final class Operator implements UserThreads.User {
        private final FtqClient client = FtqClient.connect(options);

        /** A resume without an answer can still be executed, and end any later pause. */
        private boolean resumeInDoubt;

        @Override
        public void step(SplittableRandom random) throws InterruptedException {
            if (!succeeds(client.pauseSchedule(NAME))) {
                return;
            }
            Instant from = Instant.now();
            // A cluster that is short of space may refuse it.
            succeeds(client.replaceSchedule(DEFINITION));
            Thread.sleep(random.nextInt(LONGEST_PHASE_MILLIS));
            boolean listed = listing(client)
                    .thenApply(ScheduleInfo::paused)
                    .exceptionally(unanswered -> true)
                    .join();
            if (!resumeInDoubt) {
                pauses.add(new ScheduleCheck.Pause(from, Instant.now(), listed));
            }
            resumeInDoubt |= !succeeds(client.resumeSchedule(NAME));
            Thread.sleep(random.nextInt(LONGEST_PHASE_MILLIS));
        }

        @Override
        public void close() {
            client.close();
        }
    }

    private static boolean succeeds(CompletableFuture<?> request) {
        return request.handle((answer, failure) -> failure == null).join();
    }

    private static CompletableFuture<ScheduleInfo> listing(FtqClient client) {
        return client.schedules()
                .thenApply(all -> all.stream()
                        .filter(info -> info.definition().name().equals(NAME))
                        .findFirst()
                        .orElseThrow());
    }

    /** Stops the operator, waits for a push, removes the schedule, and empties its queue. All nodes must run. Does nothing a second time. */
    public void finish() throws InterruptedException {
        if (running.isEmpty()) {
            return;
        }
        try (UserThreads threads = running.get();
                FtqClient client = FtqClient.connect(options)) {
            running = Optional.empty();
            threads.finish();
            try {
                judge(client);
            } catch (CompletionException | ConditionTimeoutException e) {
                violations.add(Incident.of("the resumed schedule did not go on: " + e.getMessage(), e));
                succeeds(client.removeSchedule(NAME));
            }
            client.purge(QUEUE).join();
        }
    }

    private void judge(FtqClient client) {
        client.resumeSchedule(NAME).join();
        Instant lastPause =
                pauses.isEmpty() ? Instant.MIN : pauses.get(pauses.size() - 1).until();
        Awaitility.await("a due time after the last pause")
                .atMost(TIMEOUT)
                .until(() -> listing(client).join().last().stream()
                        .anyMatch(run -> run.due().isAfter(lastPause)));
        client.removeSchedule(NAME).join();
        List<Instant> dueTimes = new ArrayList<>();
        while (client.size(QUEUE).join() > 0) {
            client.takeItems(List.of(QUEUE), ITEMS_AT_ONCE, Duration.ZERO, TIMEOUT, "check").join().stream()
                    .map(taken -> taken.item().attributes().values().get(ScheduleDefinition.DUE_ATTRIBUTE))
                    .forEach(due -> dueTimes.add(Instant.parse(Objects.requireNonNull(due))));
        }
        ScheduleCheck.duringPauses(dueTimes, pauses).stream()
                .limit(MOST_VIOLATIONS)
                .map(Incident::of)
                .forEach(violations::add);
    }

    /** Returns what {@link #finish} found wrong, one line each. */
    public List<Incident> violations() {
        return List.copyOf(violations);
    }

    /** Returns how many pauses {@link #finish} checked. */
    public int checkedPauses() {
        return pauses.size();
    }

    @Override
    public void close() {
        running.ifPresent(UserThreads::close);
    }
}
