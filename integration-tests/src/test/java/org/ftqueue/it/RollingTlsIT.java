package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.config.TlsConfig;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Identities;
import org.ftqueue.it.process.Operator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A cluster without certificates gets them node by node, while programs work that notice nothing of it. */
@Tag("release")
class RollingTlsIT {
    @RegisterExtension
    static final Scenario SCENARIO = Scenario.on(ClusterSpec.inThisJvm(3));

    /** Pushes and pops numbers in turn; a request that fails ends it. */
    private static final class Program implements AutoCloseable {
        private final FtqClient client;
        private final QueueRef queue;
        private final CompletableFuture<Integer> work;
        private volatile boolean over;

        Program(String label, List<NodeAddress> nodes) {
            client = FtqClient.connect(ClientOptions.of(nodes));
            queue = QueueRef.of(client.create(Label.of(label)).join());
            work = CompletableFuture.supplyAsync(this::work);
        }

        private int work() {
            int last = 0;
            while (!over) {
                client.push(queue, List.of(Item.of(++last))).join();
                List<byte[]> popped = client.pop(queue, 1).join();
                assertThat(popped).extracting(Item::text).containsExactly(Integer.toString(last));
            }
            return last;
        }

        /** How many numbers it has pushed and popped. */
        int finish() {
            over = true;
            return work.join();
        }

        @Override
        public void close() {
            over = true;
            client.close();
        }
    }

    @Test
    void noRequestFailsWhileAClusterChangesToTls() throws InterruptedException {
        try (Program before = new Program("before", SCENARIO.cluster().addresses())) {
            Identities identities = SCENARIO.cluster().certify();
            restartOneByOne(new TlsConfig(identities.directory(), TlsConfig.Mode.OPTIONAL));
            SCENARIO.cluster().reachAs(identities.client());
            try (Program after = new Program("after", SCENARIO.cluster().addresses())) {
                assertThat(before.finish()).isPositive();
                restartOneByOne(new TlsConfig(identities.directory(), TlsConfig.Mode.REQUIRED));
                assertThat(after.finish()).isPositive();
            }
        }
    }

    private static void restartOneByOne(TlsConfig tls) throws InterruptedException {
        SCENARIO.cluster().secure(tls);
        for (NodeId node : SCENARIO.cluster().nodes()) {
            new Operator(SCENARIO.cluster()).drain(node);
            SCENARIO.cluster().terminate(node);
            SCENARIO.cluster().restart(node);
            SCENARIO.cluster().awaitCaughtUp(node);
        }
    }
}
