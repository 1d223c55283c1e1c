package org.ftqueue.it.load.work;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.ftqueue.api.Lease;
import org.ftqueue.it.check.work.WorkHistory;
import org.ftqueue.it.check.work.WorkOperation.Acknowledge;
import org.ftqueue.it.check.work.WorkOperation.Form;
import org.ftqueue.it.check.work.WorkOperation.Push;
import org.ftqueue.it.check.work.WorkOperation.Release;
import org.ftqueue.it.check.work.WorkOperation.SetPaused;
import org.ftqueue.it.check.work.WorkOperation.Take;
import org.ftqueue.it.check.work.WorkOperation.Transaction;
import org.ftqueue.it.load.Recorder;
import org.ftqueue.it.load.RecordingClient;
import org.ftqueue.it.load.UserThreads;
import org.ftqueue.it.load.memory.MemoryCluster;

/** The users of {@link WorkLoad} in turn, through restarts. Items stay in the heap, since spills would hide a wrong snapshot. */
public final class WorkInMemory {
    private static final int WORKERS = 4;
    private static final int ROUNDS = 100;
    private static final int ROUNDS_PER_RESTART = 10;

    private WorkInMemory() {}

    /** Runs them on a new cluster, and drains the queues. */
    public static WorkHistory history(MemoryCluster cluster, SplittableRandom random) throws InterruptedException {
        WorkRecorder recorder = new WorkRecorder(cluster::nowNanos);
        Supplier<WorkClient> clients = () -> new WorkClient(cluster.connect(), recorder, UnaryOperator.identity());
        RecordingClient creator = new RecordingClient(cluster.connect(), new Recorder());
        List<UserThreads.User> users = WorkLoad.newUsers(WORKERS, creator, clients, clients::get, recorder);
        rareCases(clients.get(), creator.create("work.rare"), recorder);
        for (int round = 1; round <= ROUNDS; round++) {
            for (UserThreads.User user : users) {
                user.step(random);
            }
            cluster.advance(Duration.ofMillis(random.nextInt(100)));
            if (round % ROUNDS_PER_RESTART == 0) {
                cluster.restart();
            }
        }
        // The drain polls until the leases have expired.
        cluster.setLatency(Duration.ofMillis(100));
        WorkDrain.all(clients.get(), recorder, false);
        return recorder.history();
    }

    /** Does what the random users may miss in a short run: a retry in a group, a take in a pause, and settlements of a lost lease. */
    private static void rareCases(WorkClient client, int queue, WorkRecorder recorder) {
        Take take = new Take(List.of(queue), 1, 1_000, true);
        client.require(push(queue, Optional.of("group"), recorder));
        client.require(push(queue, Optional.of("group"), recorder));
        Lease lost = client.take(take, Duration.ZERO).get(0).lease();
        client.require(new Release(lost, 0, Form.PLAIN));
        client.require(new SetPaused(queue, true));
        client.perform(take);
        client.require(new SetPaused(queue, false));
        client.perform(take);
        client.perform(new Transaction(List.of(push(queue, Optional.empty(), recorder), new Acknowledge(lost))));
    }

    private static Push push(int queue, Optional<String> group, WorkRecorder recorder) {
        return new Push(queue, List.of(recorder.nextValue()), 0, Optional.empty(), group, true);
    }
}
