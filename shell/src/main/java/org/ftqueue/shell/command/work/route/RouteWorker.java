package org.ftqueue.shell.command.work.route;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.PermanentFailureException;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkListener;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.client.Worker;
import org.ftqueue.internal.worker.RemoteWork;
import org.ftqueue.internal.worker.RemoteWork.AttemptFailure;
import org.ftqueue.internal.worker.RemoteWork.Blame;
import org.ftqueue.internal.worker.RemoteWork.Keeps;
import org.ftqueue.records.PushRecord;
import org.ftqueue.shell.environment.Failures;

/** The handler that posts each job to a route, and applies its outcome. Leases, retries and stops are those of every {@link Worker}. */
public final class RouteWorker implements AutoCloseable {
    /** The time from a request to its deadline. */
    public static final Duration DEFAULT_LIMIT = Duration.ofMinutes(5);

    private static final int MOST_WARNINGS = 20;
    private static final Duration LONGEST_WAIT_FOR_OTHERS = Duration.ofMillis(10);

    private final RouteAddress address;
    private final WorkOptions options;
    private final RouteHost host;
    private final Availability availability;
    private final RouteRequests requests;
    private final FinishedJobs finished;
    private final Set<String> warned = ConcurrentHashMap.newKeySet();

    /** Sends nothing yet. The limit of the options is that of one request. */
    public RouteWorker(RouteAddress address, WorkOptions options, RouteHost host) {
        RouteClient client = new RouteClient(address);
        this.address = address;
        this.options = options;
        this.host = host;
        this.availability = new Availability(address, client, host::remark);
        this.requests = new RouteRequests(client, address, availability, host, options);
        this.finished = new FinishedJobs(requests::unposted, LONGEST_WAIT_FOR_OTHERS);
    }

    /** Blocks until the route answers a probe; returns false if the stop comes first. Throws if the route needs no secret. Call it once. */
    public boolean awaitApplication(CompletableFuture<Void> stop) throws InterruptedException {
        try {
            CompletableFuture.anyOf(availability.start(), stop).get();
            return !stop.isDone();
        } catch (ExecutionException refused) {
            throw Failures.of(Objects.requireNonNull(refused.getCause()));
        }
    }

    /** Begins to take jobs, after {@link #awaitApplication}. Close the worker before this. */
    public Worker start(FtqClient client, WorkListener listener) {
        RemoteWork.Handler handler = new RemoteWork.Handler() {
            @Override
            public void handle(WorkItem item) throws AttemptFailure {
                RouteWorker.this.handle(item);
            }

            @Override
            public int crashes(WorkItem item) {
                return requests.crashes(item);
            }
        };
        RemoteWorker worker = new RemoteWorker(
                client, options.withLimit(options.limit().plus(RouteRequests.MARGIN)), handler, listener);
        availability.control(worker);
        requests.control(worker);
        return worker.start();
    }

    private void handle(WorkItem item) throws AttemptFailure {
        try {
            host.begin(item);
            RouteAnswer answer;
            do {
                answer = requests.post(item);
                apply(answer, item);
            } while (answer.outcome() == RouteAnswer.Outcome.CONTINUE);
        } catch (InterruptedException unsent) {
            throw new AttemptFailure(
                    "it was not posted: it waited for other requests, or for a reader of the worker's output",
                    Blame.APPLICATION);
        }
        finished.awaitOthers();
        // The route has finished, so an interrupt that came meanwhile has cut nothing short.
        Thread.interrupted();
    }

    private void apply(RouteAnswer answer, WorkItem item) throws AttemptFailure {
        answer.checkNames(this::warn);
        switch (answer.outcome()) {
            case DONE -> {
                push(answer, item);
                Optional<byte[]> result = answer.result();
                if (result.isPresent()) {
                    host.addResult(item, result.get());
                }
            }
            case CONTINUE -> {
                push(answer, item);
                save(answer, item);
            }
            case RETRY ->
                throw new AttemptFailure(
                        address.redact(answer.reason()), Blame.JOB, answer.after(this::warn), Keeps.NOTHING);
            case REJECT -> throw new PermanentFailureException(address.redact(answer.reason()));
        }
    }

    private void push(RouteAnswer answer, WorkItem item) {
        Optional<Label> batch = host.pushesJoinTheBatch() ? item.batch() : Optional.empty();
        try {
            for (PushRecord push : answer.pushes(this::warn)) {
                item.push(new QueueCommand.Push(
                        QueueRef.of(push.queue().orElseThrow()),
                        List.of(push.item()),
                        batch.map(push.options()::inBatch).orElse(push.options())));
            }
        } catch (IllegalArgumentException malformed) {
            // Each retry would repeat the work, and fail in the same way.
            throw new PermanentFailureException(address.redact(String.valueOf(malformed.getMessage())));
        }
    }

    private void save(RouteAnswer answer, WorkItem item) throws AttemptFailure {
        Map<String, String> changed = answer.changedCheckpoints(item.checkpoints());
        if (changed.isEmpty()) {
            throw new AttemptFailure(
                    "'continue' changed no checkpoint, so the job would never end; answer with a new value, such as \"checkpoints\":{\"page\":2}",
                    Blame.JOB);
        }
        answer.reportProgress(item, this::warn);
        try {
            RemoteWork.checkpoint(item, changed);
        } catch (IllegalArgumentException refused) {
            throw new AttemptFailure(address.redact(String.valueOf(refused.getMessage())), Blame.JOB);
        }
    }

    private void warn(String mistake) {
        if (warned.size() < MOST_WARNINGS && warned.add(mistake)) {
            host.remark("in the route's answer, " + address.redact(mistake));
        }
    }

    @Override
    public void close() {
        availability.close();
        requests.close();
    }
}
