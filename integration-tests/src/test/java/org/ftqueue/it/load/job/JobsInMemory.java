package org.ftqueue.it.load.job;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.ftqueue.api.Label;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.check.work.WorkHistory;
import org.ftqueue.it.load.UserThreads;
import org.ftqueue.it.load.memory.MemoryCluster;
import org.ftqueue.it.load.work.WorkRecorder;

/** The scripts and the users of {@link JobLoad} in turn, through a spill and a restart. */
public final class JobsInMemory {
    private JobsInMemory() {}

    /**
     * Runs them on a new cluster, and drains the queues.
     *
     * @param rounds the steps of each random user; with 0, only the scripts run
     */
    public static WorkHistory history(MemoryCluster cluster, int rounds, SplittableRandom random)
            throws InterruptedException {
        WorkRecorder recorder = new WorkRecorder(cluster::nowNanos);
        FtqClient creator = cluster.connect();
        JobLoad load = new JobLoad(
                cluster::connect, label -> creator.create(Label.of(label)).join(), recorder, true);
        List<UserThreads.User> users = load.newUsers(Duration.ZERO);
        for (int round = 0; round < rounds; round++) {
            for (UserThreads.User user : users) {
                user.step(random);
            }
            cluster.advance(Duration.ofMillis(random.nextInt(80)));
        }
        cluster.spill();
        cluster.restart();
        // The drain polls until leases have expired and rates allow more.
        cluster.setLatency(Duration.ofMillis(50));
        load.finish();
        return recorder.history();
    }
}
