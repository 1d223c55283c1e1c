package org.ftqueue.it.load;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.client.Answer;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.check.Ending;
import org.ftqueue.it.check.Event;
import org.ftqueue.it.check.Operation;
import org.ftqueue.it.check.Result;

/** A client that writes down each operation, with its outcome, which it asks for until it is known or {@link #giveUp()} is called. */
public final class RecordingClient implements AutoCloseable {
    /** Values of one client: its number above these bits, a counter in them. */
    private static final int COUNTER_BITS = 20;

    private final FtqClient client;
    private final KnownOutcomes outcomes;
    private final Recorder recorder;
    private final Translation translation;
    private final int number;
    private long operations;
    private int values;

    public RecordingClient(ClientOptions options, Recorder recorder) {
        this(FtqClient.connect(options), recorder);
    }

    /** Uses a client, and closes it in the end. */
    public RecordingClient(FtqClient client, Recorder recorder) {
        this.client = client;
        this.outcomes = new KnownOutcomes(client);
        this.recorder = recorder;
        this.translation = recorder.translation();
        this.number = recorder.nextClient();
    }

    /** An int that no other push of this history carries. */
    public synchronized int nextValue() {
        if (values >> COUNTER_BITS != 0) {
            throw new IllegalStateException("client " + number + " has pushed too many values");
        }
        return number << COUNTER_BITS | values++;
    }

    /**
     * The id of the queue with this label, which now exists.
     *
     * @throws IllegalStateException if the cluster did not answer so
     */
    public int create(String label) {
        Ending ending = perform(new Operation.Create(label)).join();
        if (ending instanceof Ending.Answered answered && answered.result() instanceof Result.Number id) {
            return (int) id.value();
        }
        throw new IllegalStateException("queue " + label + " could not be created: " + ending);
    }

    /** Completes, never exceptionally, when the operation is in the history. */
    public CompletableFuture<Ending> perform(Operation operation) {
        return perform(
                operation,
                () -> operation.isCommand()
                        ? command(operation, client.submit(translation.command(operation)))
                        : client.read(translation.query(operation)).thenApply(Answer::outcome));
    }

    /**
     * As {@link #perform(Operation)}, but waits for an item. Attempts on the way that found nothing changed nothing and
     * are not in the history.
     */
    public CompletableFuture<Ending> performWaiting(Operation.Pop pop, Duration wait) {
        return perform(pop, () -> command(pop, client.popWaiting((QueueCommand.Pop) translation.command(pop), wait)));
    }

    private CompletableFuture<Outcome> command(Operation operation, CompletableFuture<Answer> submitted) {
        return outcomes.of(translation.command(operation), submitted);
    }

    private CompletableFuture<Ending> perform(Operation operation, Supplier<CompletableFuture<Outcome>> request) {
        CompletableFuture<Outcome> outcome;
        long id;
        long invoked;
        // The order of the ids must be the order in which the library sees the operations.
        synchronized (this) {
            id = ++operations;
            invoked = recorder.now();
            outcome = request.get();
        }
        return outcome.thenApply(known -> {
            Ending ending = Ending.of(known, recorder.now(), reply -> translation.result(operation, reply));
            recorder.record(new Event(number, id, invoked, operation, ending));
            return ending;
        });
    }

    public FtqClient library() {
        return client;
    }

    /** From now on unknown outcomes are recorded as such. */
    public void giveUp() {
        outcomes.giveUp();
    }

    /** Closes the connection; what is outstanding is recorded as unknown. */
    @Override
    public void close() {
        giveUp();
        client.abort();
    }
}
