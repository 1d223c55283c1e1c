package org.ftqueue.internal.worker;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.PermanentFailureException;
import org.ftqueue.client.WorkHandler;
import org.ftqueue.client.WorkItem;

/**
 * Runs the scripts of {@link SimulatedWorkers} on handler threads, in virtual time. One event can wake several handlers. Each then waits
 * for its turn, in the order of their starts, so a seed repeats exactly.
 */
final class ScriptedHandler {
    private static final String NEXT_STATEMENT = "next";

    private final UnreliableCluster cluster;
    private final WorkerHistory history;
    private final NavigableMap<Integer, CompletableFuture<Void>> turns = new ConcurrentSkipListMap<>();

    /** Stands in for the table {@code ftq_once}, whose module is built after this one. Only the handler whose turn it is uses it. */
    private final Set<List<Object>> effects = new HashSet<>();

    private int starts;

    ScriptedHandler(UnreliableCluster cluster, WorkerHistory history) {
        this.cluster = cluster;
        this.history = history;
    }

    /** Is the {@link WorkHandler} of this worker. */
    void handle(int worker, FtqClient client, WorkItem item) throws InterruptedException, ExecutionException {
        int place = ++starts;
        history.began(worker, item.lease().toString(), item.id().toString(), item.text());
        List<String> statements = List.of(item.text().split("; "));
        int first = Integer.parseInt(item.checkpoints().getOrDefault(NEXT_STATEMENT, "0"));
        for (int next = first; next < statements.size(); next++) {
            List<String> words = new ArrayList<>(List.of(statements.get(next).split(" ")));
            if (words.get(0).equals("first") && item.lease().delivery() == 1) {
                words.remove(0);
            }
            try {
                execute(client, item, words, next);
            } finally {
                awaitTurn(place);
            }
        }
    }

    private void execute(FtqClient client, WorkItem item, List<String> words, int index)
            throws InterruptedException, ExecutionException {
        switch (words.get(0)) {
            case "sleep" -> timer(words.get(1)).get();
            case "deaf" -> timer(words.get(1)).join();
            case "push" ->
                item.push(words.get(1), words.subList(2, words.size()).toArray(String[]::new));
            case "bulk" -> item.push(bulk(words.get(1)));
            case "send" -> {
                var unused = client.submit(bulk(words.get(1))).thenAccept(read -> {});
            }
            case "once" -> once(item, words.get(1), words.get(2));
            case "join" ->
                item.push(new QueueCommand.Push(
                        QueueRef.of(Label.of(words.get(1))),
                        List.of(Item.of("x")),
                        PushOptions.NONE.inBatch(Label.of(words.get(2)))));
            case "open" ->
                item.openBatch(new BatchDefinition(Label.of(words.get(2)), Label.of(words.get(1)), Item.of("x")));
            case "close" -> item.closeBatch(Label.of(words.get(1)));
            case "checkpoint" -> item.checkpoint(NEXT_STATEMENT, Integer.toString(index + 1));
            case "fail" -> throw new IllegalStateException("on purpose");
            case "reject" -> throw new PermanentFailureException("on purpose");
            default -> {}
        }
    }

    private static QueueCommand.Push bulk(String queue) {
        return new QueueCommand.Push(QueueRef.of(Label.of(queue)), List.of(new byte[SimulatedWorkers.BULK_BYTES]));
    }

    /** Makes the calls of {@link JobRun} that the outbox's once makes. No relay moves the row. */
    private void once(WorkItem item, String queue, String text) {
        try (JobRun.Part part = JobRun.of(item).record(text, false).orElseThrow()) {
            if (effects.add(List.of(item.id(), text))) {
                part.beginWrites(row -> history.committed(item.lease().toString(), text), () -> true);
                item.push(queue, text);
            }
            part.keep();
        }
    }

    private CompletableFuture<Void> timer(String millis) {
        CompletableFuture<Void> due = new CompletableFuture<>();
        cluster.schedule(Long.parseLong(millis), () -> due.complete(null));
        return due;
    }

    private void awaitTurn(int place) {
        CompletableFuture<Void> turn = new CompletableFuture<>();
        turns.put(place, turn);
        cluster.execute(() -> turns.pollFirstEntry().getValue().complete(null));
        turn.join();
    }
}
