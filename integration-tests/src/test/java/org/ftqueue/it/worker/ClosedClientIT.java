package org.ftqueue.it.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.it.process.SharedCluster;
import org.junit.jupiter.api.Test;

/** A program pushes and works on one client, and closes only that. */
class ClosedClientIT {
    @Test
    void itsLastJobDoesNotStayLeased() {
        SharedCluster.ONE_NODE.destroyQueues();
        ClientOptions options = ClientOptions.of(SharedCluster.ONE_NODE.take().addresses());
        try (FtqClient observer = FtqClient.connect(options)) {
            QueueRef queue = QueueRef.of(observer.create(Label.of("jobs")).join());
            try (FtqClient client = FtqClient.connect(options)) {
                client.work(WorkOptions.of("jobs").withParallel(4).withLease(Duration.ofHours(1)), job -> {});
                for (int job = 1; job <= 3; job++) {
                    long done = job;
                    client.push(queue, List.of(Item.of(job))).join();
                    await().until(() -> client.details(queue).join().summary().popped() == done);
                }
                var unused = client.push(queue, List.of(Item.of("last")));
            }

            QueueDetails after = observer.details(queue).join();
            assertThat(after.summary().pushed()).isEqualTo(4);
            assertThat(after.leased()).isZero();
        }
    }
}
