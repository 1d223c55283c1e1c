package org.ftqueue.lab.causal.client;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.ftqueue.api.Position;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.lab.causal.Answer;
import org.ftqueue.lab.causal.Dependency;
import org.ftqueue.lab.causal.Write;
import org.ftqueue.lab.causal.wire.CausalCodec;
import org.ftqueue.lab.causal.wire.ToDataCentre;

/**
 * A client of one data centre, its home: what it writes depends on what it has read and written here before. Operations
 * are done one after the other, in the order of the calls. Reconnects by itself. Thread-safe; results come on a thread of
 * the client, which must not be blocked.
 *
 * <p>An operation fails with {@link RefusedException} if the home refused it, with
 * {@link org.ftqueue.api.UnavailableException} if it was not done since the home was silent for longer than the patience,
 * and a put with {@link org.ftqueue.api.OutcomeUnknownException} if it was sent and the answer did not come: the next
 * operation first brings that put to its end, under the same request id, so that it happens once.
 */
public final class CausalClient implements AutoCloseable {
    private final EventThread thread;
    private final SessionId session;
    private final Conversation conversation;
    private long lastNumber;
    private boolean closed;

    /** Where the client is at home. */
    public record Home(String run, int dataCentre, int dataCentres) {}

    /**
     * Connects; {@link RefusedException} if the home does not want this client,
     * {@link org.ftqueue.api.UnavailableException} if it cannot be reached.
     *
     * @param name     1 to 64 characters, for logs
     * @param patience how long an operation waits for a silent home
     */
    public static CompletableFuture<CausalClient> connect(NodeAddress home, String name, Duration patience) {
        CausalClient client = new CausalClient(home, name, patience);
        CompletableFuture<CausalClient> connected = new CompletableFuture<>();
        client.thread.execute(client.conversation::connect);
        client.conversation.firstWelcome().whenComplete((welcome, failure) -> {
            if (failure == null) {
                connected.complete(client);
            } else {
                client.close();
                connected.completeExceptionally(failure);
            }
        });
        return connected;
    }

    private CausalClient(NodeAddress home, String name, Duration patience) {
        this.thread = ClientThread.get();
        this.session = new SessionId(new Position(Randomness.system().bits64() & Long.MAX_VALUE, 0));
        this.conversation = new Conversation(
                home, new ToDataCentre.ClientHello(CausalCodec.VERSION, name, session), patience, thread);
    }

    public Home home() {
        return conversation.firstWelcome().join();
    }

    /**
     * Writes; done when the home shows it. That is at once, unless a declared prerequisite is missing there.
     *
     * @param waiting told if so, and what is missing; the write is made then and will not be lost
     */
    public CompletableFuture<Write> put(String key, String value, Consumer<Answer.Waiting> waiting) {
        CompletableFuture<Write> result = new CompletableFuture<>();
        synchronized (this) {
            add(new ClientOperation.Put(new RequestId(session, ++lastNumber), key, value, waiting, result));
        }
        return result;
    }

    /** What the home shows under the key. */
    public CompletableFuture<Optional<Write>> get(String key) {
        CompletableFuture<Optional<Write>> result = new CompletableFuture<>();
        add(new ClientOperation.Get(key, result));
        return result;
    }

    /** Everything that the home shows, in the order in which it came to be shown, the newest 1,000. Counts as reading it. */
    public CompletableFuture<List<Write>> board() {
        CompletableFuture<List<Write>> result = new CompletableFuture<>();
        add(new ClientOperation.Board(result));
        return result;
    }

    /** Lets time pass on the client's own clock, after the operations before; gives the time then. */
    public CompletableFuture<Long> advance(long ticks) {
        CompletableFuture<Long> result = new CompletableFuture<>();
        add(new ClientOperation.Advance(ticks, result));
        return result;
    }

    private synchronized void add(ClientOperation operation) {
        if (closed) {
            throw new IllegalStateException("the client is closed");
        }
        thread.execute(() -> conversation.add(operation));
    }

    /** The client's Lamport time. */
    public long time() {
        return conversation.knowledge().time();
    }

    /** What the next write depends on. */
    public List<Dependency> dependencies() {
        return conversation.knowledge().dependencies();
    }

    /** What is not done fails. Idempotent. */
    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            thread.execute(conversation::close);
        }
    }
}
