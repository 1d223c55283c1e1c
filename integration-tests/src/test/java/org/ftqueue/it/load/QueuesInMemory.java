package org.ftqueue.it.load;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.it.check.Ending;
import org.ftqueue.it.check.History;
import org.ftqueue.it.check.Operation;
import org.ftqueue.it.load.memory.MemoryCluster;

/** The fault runs' operations on plain queues, through restarts and lost answers. */
public final class QueuesInMemory {
    private static final int ROUNDS = 10;
    private static final int OPERATIONS_PER_ROUND = 30;

    /** So many that no random order of them is the right one. */
    private static final int ITEMS_AT_ONCE = 20;

    private QueuesInMemory() {}

    /** Runs them on a new cluster, and drains the queues. */
    public static History history(MemoryCluster cluster, SplittableRandom random) {
        Recorder recorder = new Recorder();
        try (RecordingClient client = new RecordingClient(cluster.connect(), recorder)) {
            int queue = client.create("lasting");
            OperationMix mix = new OperationMix(List.of(queue));
            for (int round = 0; round < ROUNDS; round++) {
                List<CompletableFuture<Ending>> pushes = new ArrayList<>();
                cluster.loseFirstAnswers(() -> {
                    for (int i = 0; i < ITEMS_AT_ONCE; i++) {
                        pushes.add(client.perform(new Operation.Push(queue, List.of(client.nextValue()))));
                    }
                });
                pushes.forEach(CompletableFuture::join);
                if (round == ROUNDS / 2) {
                    cluster.restart();
                }
                client.perform(new Operation.Pop(queue, ITEMS_AT_ONCE)).join();
                for (int i = 0; i < OPERATIONS_PER_ROUND; i++) {
                    client.perform(mix.next(random, client::nextValue)).join();
                }
            }
            Drain.all(client, recorder);
        }
        return recorder.history();
    }
}
