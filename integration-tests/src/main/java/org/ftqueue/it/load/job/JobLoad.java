package org.ftqueue.it.load.job;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.JobOperation.MoveBack;
import org.ftqueue.it.check.work.JobOperation.SetTenantPaused;
import org.ftqueue.it.check.work.JobOperation.ShowQueue;
import org.ftqueue.it.load.RecordingClient;
import org.ftqueue.it.load.UserThreads;
import org.ftqueue.it.load.work.WorkDrain;
import org.ftqueue.it.load.work.WorkRecorder;

/** A producer, workers and an operator in the background, beside the {@link Script}s. For one thread; methods block. */
public final class JobLoad implements AutoCloseable {
    private static final Duration WAIT = Duration.ofMillis(100);

    private final Supplier<FtqClient> connections;
    private final WorkRecorder recorder;
    private final boolean newestLevel;
    private final JobClient client;
    private final JobQueues queues;
    private final List<Script> scripts = new ArrayList<>();
    private Optional<UserThreads> threads = Optional.empty();
    private boolean finished;

    /** The queue of the {@link CallingWorker}; empty if the cluster begins below the newest level. */
    private final OptionalInt calls;

    /** Creates the queues, and runs the first half of each script that the cluster's level allows. */
    JobLoad(
            Supplier<FtqClient> connections,
            ToIntFunction<String> creator,
            WorkRecorder recorder,
            boolean newestLevel) {
        this.connections = connections;
        this.recorder = recorder;
        this.newestLevel = newestLevel;
        this.client = new JobClient(connections.get(), recorder);
        this.queues = JobQueues.create(creator, client, newestLevel);
        scripts.add(new StandingJobs(client, queues));
        scripts.add(new StandingTenants(client, queues));
        scripts.add(new StandingLongJobs(client, queues));
        scripts.forEach(Script::beforeFaults);
        Script standingCalls = new StandingCalls(client, creator.applyAsInt("jobs.standing-calls"));
        scripts.add(standingCalls);
        this.calls = newestLevel ? OptionalInt.of(creator.applyAsInt("jobs.calls")) : OptionalInt.empty();
        calls.ifPresent(any -> standingCalls.beforeFaults());
        Conversions.begin(client, queues);
    }

    /**
     * Creates the queues and starts the clients.
     *
     * @param recorder gets no events of other loads
     * @param newestLevel false if the cluster's level is raised only before {@link #finish}
     */
    public static JobLoad start(
            ClientOptions options, RecordingClient creator, WorkRecorder recorder, long seed, boolean newestLevel) {
        JobLoad load = new JobLoad(() -> FtqClient.connect(options), creator::create, recorder, newestLevel);
        load.threads = Optional.of(new UserThreads(load.newUsers(WAIT), seed));
        return load;
    }

    /** Returns the random clients, whose takes wait at most so long. */
    List<UserThreads.User> newUsers(Duration wait) {
        Supplier<JobClient> clients = () -> new JobClient(connections.get(), recorder);
        Seen<ItemId> ids = new Seen<>();
        Seen<String> batches = new Seen<>();
        List<UserThreads.User> users = new ArrayList<>(List.of(
                new JobProducer(clients.get(), queues, ids, batches, newestLevel),
                new JobProducer(clients.get(), queues, ids, batches, newestLevel),
                new JobWorker(clients.get(), queues, ids, wait),
                new JobWorker(clients.get(), queues, ids, wait),
                new JobOperator(clients.get(), queues, ids, batches)));
        users.add(new Conversions(clients.get(), queues));
        calls.ifPresent(queue -> users.add(new CallingWorker(clients.get(), queue)));
        return users;
    }

    /** Sets whether the clients pause. */
    public void setIdle(boolean idle) {
        threads.ifPresent(running -> running.setIdle(idle));
    }

    /** Ends the random clients at once. Their requests in flight are recorded as unknown. */
    public void abortUsers() {
        threads.ifPresent(UserThreads::close);
        threads = Optional.empty();
    }

    /** Stops the clients, completes the scripts and empties the queues. All nodes must run. Does nothing a second time. */
    public void finish() throws InterruptedException {
        if (finished) {
            return;
        }
        finished = true;
        try {
            if (threads.isPresent()) {
                threads.get().finish();
            }
            scripts.forEach(Script::afterFaults);
        } finally {
            // The history of the plain queues would report remaining jobs as items that no client pushed.
            drain();
        }
    }

    /** The limits of the random tenants stay, so one that is stuck at a limit shows. */
    private void drain() throws InterruptedException {
        JobQueues.tenants()
                .forEach(tenant ->
                        client.insist(new SetTenantPaused(queues.shared().id(), tenant, false)));
        for (JobQueues.Source queue : List.of(queues.plain(), queues.shared())) {
            Optional<Result> moved;
            do {
                moved = client.insist(new MoveBack(queue.deadLetters(), queue.id(), QueueCommand.MAX_BATCH));
            } while (moved.orElse(null) instanceof Result.Number count && count.value() > 0);
        }
        queues.served().forEach(queue -> client.insist(new ShowQueue(queue)));
        WorkDrain.all(client.work(), recorder, true);
    }

    @Override
    public void close() {
        abortUsers();
        client.close();
    }
}
