package org.ftqueue.it.bench;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Acknowledge;
import org.ftqueue.api.QueueCommand.Pop;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.QueueCommand.Query.Size;
import org.ftqueue.api.QueueCommand.Take;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.Answer;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.wire.queue.QueueReplies;

/** Clients of FTQueue, whatever orders there, with a session each. */
public final class FtqTarget
        implements Target.OfItems, Target.Queues, Target.Workers, Target.Readable, Target.Purgeable {
    private static final int QUEUES = 7;

    /** A worker holds its item while other systems have their turns, and fill their queues. */
    private static final long LEASE_MILLIS = 1_800_000;

    private final List<FtqClient> clients;
    private final List<QueueRef> queues;

    /** What each slot works at. */
    private final Map<Integer, Lease> held = new ConcurrentHashMap<>();

    private FtqTarget(List<FtqClient> clients, List<QueueRef> queues) {
        this.clients = clients;
        this.queues = queues;
    }

    public static FtqTarget connect(List<NodeAddress> addresses, int connections) {
        return connect(ClientOptions.of(addresses), connections);
    }

    static FtqTarget connect(ClientOptions options, int connections) {
        List<FtqClient> clients = new ArrayList<>();
        for (int i = 0; i < connections; i++) {
            clients.add(FtqClient.connect(options));
        }
        // Each has a connection and a session before anything is measured: thousands of them take seconds.
        CompletableFuture.allOf(clients.stream()
                        .map(client -> client.create(Label.of("bench 0")))
                        .toArray(CompletableFuture[]::new))
                .join();
        List<QueueRef> queues = new ArrayList<>();
        for (int i = 0; i < QUEUES; i++) {
            queues.add(QueueRef.of(clients.get(0).create(Label.of("bench " + i)).join()));
        }
        return new FtqTarget(clients, queues);
    }

    List<QueueRef> queues() {
        return queues;
    }

    @Override
    public CompletableFuture<?> push(int slot) {
        return submit(slot, new Push(queues.get(slot % QUEUES), List.of(Item.of(slot))));
    }

    @Override
    public CompletableFuture<?> push(int slot, byte[] item) {
        return push(slot, item, 1);
    }

    /** In one command, all or none. */
    @Override
    public CompletableFuture<?> push(int slot, byte[] item, int count) {
        return client(slot).push(queues.get(slot % QUEUES), Collections.nCopies(count, item));
    }

    @Override
    public CompletableFuture<?> pop(int slot) {
        return submit(slot, new Pop(queues.get(slot % QUEUES), 1, false));
    }

    @Override
    public CompletableFuture<?> work(int slot) {
        Take take = new Take(List.of(queues.get(slot % QUEUES)), 1, LEASE_MILLIS);
        Lease last = held.get(slot);
        List<QueueCommand> operations = last == null ? List.of(take) : List.of(new Acknowledge(last), take);
        return client(slot).transaction(operations).thenAccept(replies -> {
            byte[] taken = replies.get(operations.size() - 1);
            held.put(slot, QueueReplies.decodeLeasedItems(taken).get(0).lease());
        });
    }

    @Override
    public CompletableFuture<?> read(int slot) {
        return client(slot).read(new Size(queues.get(slot % QUEUES))).thenAccept(FtqTarget::requireApplied);
    }

    @Override
    public void purge() {
        queues.forEach(queue -> client(0).purge(queue).join());
    }

    private CompletableFuture<?> submit(int slot, QueueCommand command) {
        return client(slot).submit(command).thenAccept(FtqTarget::requireApplied);
    }

    private FtqClient client(int slot) {
        return clients.get(slot % clients.size());
    }

    static void requireApplied(Answer answer) {
        if (!(answer.outcome() instanceof Outcome.Applied)) {
            throw new IllegalStateException(answer.outcome().toString());
        }
    }

    @Override
    public void close() {
        clients.forEach(client -> client.closeSession().thenRun(client::close));
    }
}
