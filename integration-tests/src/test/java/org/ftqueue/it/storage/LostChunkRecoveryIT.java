package org.ftqueue.it.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.harness.Waits;
import org.ftqueue.it.load.NumberedItems;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.StoredChunks;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.it.terminal.FtqCommand;
import org.ftqueue.it.terminal.InProcessFtq;
import org.ftqueue.it.terminal.UserEnvironment;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One node of three is left, and one of its chunks is damaged. The operator goes on with the commands that the messages name. */
@Tag("release")
class LostChunkRecoveryIT {
    private static final int ITEM_BYTES = 1_024;
    private static final int ITEMS = 200;
    private static final int TENANTS = 3;
    private static final int DAMAGED_ITEM = 20;
    private static final ClusterSpec SPEC =
            ClusterSpec.ofThree().withItemMemory(64).withSnapshotEvery(10);

    @ParameterizedTest(name = "fair: {0}")
    @ValueSource(booleans = {false, true})
    void onlyTheItemsOfThatChunkAreLost(boolean fair, @TempDir Path home) throws IOException {
        InProcessFtq ftq = new InProcessFtq(UserEnvironment.at(home));
        try (TestCluster cluster = TestCluster.start(Distribution.ofSystemProperty(), SPEC);
                FtqClient client =
                        FtqClient.connect(ClientOptions.of(cluster.addresses()).withDeadline(Waits.TIMEOUT))) {
            NodeId survivor = cluster.nodes().get(0);
            client.create(Label.of("jobs")).join();
            NumberedItems items = new NumberedItems(client, "jobs", ITEM_BYTES);
            if (fair) {
                items.shareAmong(TENANTS, Assertions::fail);
            }
            items.pushBytes((long) ITEMS * ITEM_BYTES);
            String mark = NumberedItems.mark("jobs", DAMAGED_ITEM);
            Path file = awaitInSnapshot(cluster, client, survivor, mark);
            cluster.killAll();
            Path copies = Files.createDirectory(home.resolve("copies"));
            Files.copy(file, copies.resolve(file.getFileName()));
            assertThat(StoredChunks.flipAfter(file, List.of(mark))).isOne();
            String data = cluster.dataOf(survivor).toString();

            assertThat(ftq.run("recover", data).err()).contains("No survivor has a valid copy", "--chunks-from");
            assertThat(ftq.done("recover", data, "--chunks-from", copies.toString(), "-o", "json"))
                    .doesNotContain("No survivor");

            FtqCommand.Ended refused = ftq.run("recover", data, "--apply", "--yes");
            assertThat(refused.code()).isOne();
            assertThat(refused.err())
                    .containsPattern("no survivor has a valid copy of chunk \\S+, so nothing was changed")
                    .contains("--allow-lost-chunks");

            FtqCommand.Ended recovered =
                    ftq.run("recover", data, "--apply", "--yes", "--allow-lost-chunks", "--no-paused");
            assertThat(recovered.code()).as(recovered.err()).isZero();
            assertThat(recovered.err())
                    .containsPattern("No survivor has a valid copy of chunk \\S+\\. ")
                    .contains("'ftq queue skip-lost'");

            cluster.restart(survivor);
            String node = NodeAddress.join(List.of(cluster.address(survivor)));
            LongSupplier skipLost =
                    () -> Long.parseLong(ftq.done("queue", "skip-lost", "jobs", "--yes", "--connect", node)
                            .strip());
            if (fair) {
                assertTenantsGoOnInOrder(client, skipLost);
                return;
            }
            Optional<Outcome.Rejected> refusal = Optional.empty();
            while (refusal.isEmpty()) {
                refusal = items.tryPop(ITEMS);
            }
            assertThat(refusal.get().hint()).contains("queue 'jobs' is stalled");
            assertThat(items.first()).isBetween(1L, (long) DAMAGED_ITEM);
            long next = items.first() + skipLost.getAsLong();
            assertThat(next).isBetween(DAMAGED_ITEM + 1L, ITEMS - 1L);
            new NumberedItems(client, "jobs", ITEM_BYTES, next, ITEMS).drain();
        }
    }

    /** The other tenants pass the stalled one, so there is no order across tenants. */
    private static void assertTenantsGoOnInOrder(FtqClient client, LongSupplier skipLost) {
        QueueRef queue = QueueRef.of(Label.of("jobs"));
        List<Long> numbers = new ArrayList<>();
        Runnable drain = () -> {
            while (client.size(queue).join() > 0) {
                client.pop(queue, ITEMS).join().forEach(item -> numbers.add(NumberedItems.numberOf(item)));
            }
        };
        assertThatThrownBy(drain::run).hasMessageContaining("queue 'jobs' is stalled");
        assertThat(numbers).isNotEmpty();
        long lost = skipLost.getAsLong();
        assertThat(client.size(queue).join()).isPositive();
        drain.run();
        assertThat(numbers)
                .hasSize((int) (ITEMS - lost))
                .doesNotHaveDuplicates()
                .doesNotContain((long) DAMAGED_ITEM);
        assertThat(numbers.stream()
                        .collect(Collectors.groupingBy(number -> number % TENANTS))
                        .values())
                .hasSize(TENANTS)
                .allSatisfy(ofTenant -> assertThat(ofTenant).isSorted());
    }

    /** Returns the chunk file with this text, once a replay of the log would not write the chunk again. */
    private static Path awaitInSnapshot(TestCluster cluster, FtqClient client, NodeId node, String text) {
        StoredChunks chunks = new StoredChunks(cluster, node);
        cluster.awaitCaughtUp(node);
        Awaitility.await().until(() -> chunks.fileWith(text).isPresent());
        long spilled = cluster.status(node).orElseThrow().appliedIndex();
        Awaitility.await().pollInterval(Duration.ofMillis(10)).until(() -> {
            client.read(new QueueCommand.Query.Limits()).join();
            return cluster.status(node)
                    .filter(status -> status.snapshotIndex() > spilled)
                    .isPresent();
        });
        return chunks.fileWith(text).orElseThrow();
    }
}
