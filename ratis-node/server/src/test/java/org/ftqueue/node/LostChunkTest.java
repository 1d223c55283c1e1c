package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ftqueue.FreePorts;
import org.ftqueue.Slow;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.FtqClient;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.offline.StoppedNode;
import org.ftqueue.ordering.raft.disk.RaftDirectory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What an operator sees of a single node, which nobody can repair, when its chunk files are gone and when they are back. */
@Slow
@Timeout(Waits.TEST_SECONDS)
class LostChunkTest {
    private static final QueueRef QUEUE = QueueRef.of(Label.of("7"));
    private static final int ITEMS = 100;

    private final NodeConfig node =
            new NodeConfig(ThreeNodes.N1, "127.0.0.1", FreePorts.take(), FreePorts.take()).withHttp(FreePorts.take());

    @TempDir
    Path data;

    @Test
    void verifyHealthAndMetricsNameWhatIsLostAndACopyOfTheFilesBringsItBack(@TempDir Path away) throws IOException {
        RaftConfig raft = new RaftConfig(300, 600, 1, 1, 64, 3_600, 64, false).withItemMemory(16);
        ClusterConfig config = new ClusterConfig("test", data, List.of(node), raft, QueueLimits.DEFAULT);
        try (ThreeNodes cluster = new ThreeNodes(config).startAll()) {
            FtqClient client = cluster.patientClient();
            client.queue().qCreate(7);
            client.submit(new QueueCommand.Push(QUEUE, Collections.nCopies(ITEMS, new byte[1_000])))
                    .join();
            await().until(() -> metric("ftqueue_items_on_disk") > 0
                    && metric("ftqueue_raft_snapshot_index") == metric("ftqueue_raft_applied_index"));
            assertThat(metric("ftqueue_chunk_file_bytes")).isGreaterThan(metric("ftqueue_chunk_needed_bytes"));
            assertThat(metric("ftqueue_chunk_needed_bytes")).isGreaterThan(metric("ftqueue_items_on_disk_bytes"));
            cluster.stopAll();
            Path directory = config.dataOf(node.id());
            assertThat(verify(directory)).contains("chunks").doesNotContain("missing");

            Path chunks = RaftDirectory.in(directory.resolve("raft")).get(0).chunks();
            List<Path> copies = new ArrayList<>();
            try (Stream<Path> files = Files.list(chunks)) {
                for (Path file : files.toList()) {
                    copies.add(Files.move(file, away.resolve(file.getFileName())));
                }
            }
            assertThat(verify(directory)).contains("missing");
            cluster.start(node.id());
            int popped = popAll(client);
            assertThat(popped).isLessThan(ITEMS);
            assertThat(get("/readyz?verbose"))
                    .containsPattern("\\[!]chunks: damaged or missing here.*: 1-[0-9a-f]{8}")
                    .contains("[!]queues: a queue waits for a chunk")
                    .doesNotContain("'7'")
                    .endsWith("readyz check passed\n");
            assertThat(get("/console.json")).contains("queue '7' is stalled");
            assertThat(metric("ftqueue_chunks_missing")).isPositive();
            assertThat(metric("ftqueue_stalled_queues")).isOne();

            cluster.stopAll();
            for (int i = 0; i < copies.size(); i++) {
                Files.copy(copies.get(i), chunks.resolve("chunks." + (1_000 + i)));
            }
            cluster.start(node.id());
            int[] all = {popped};
            await().until(() -> (all[0] += popAll(client)) == ITEMS);
            assertThat(get("/readyz?verbose")).doesNotContain("[!]");
        }
    }

    private static int popAll(FtqClient client) {
        int popped = 0;
        while (client.submit(new QueueCommand.Pop(QUEUE, 1, false)).join().outcome()
                instanceof Outcome.Applied answer) {
            popped += QueueReplies.decodeItems(answer.reply()).size();
        }
        return popped;
    }

    private static List<String> verify(Path directory) throws IOException {
        try (StoppedNode stopped = StoppedNode.open(directory)) {
            return stopped.verify().stream().map(StoppedNode.Part::name).toList();
        }
    }

    private long metric(String name) throws IOException {
        Matcher line = Pattern.compile("(?m)^" + name + " (\\S+)$").matcher(get("/metrics"));
        assertThat(line.find()).as(name).isTrue();
        return (long) Double.parseDouble(line.group(1));
    }

    private String get(String path) throws IOException {
        URLConnection connection = URI.create("http://" + node.httpAddress().orElseThrow() + path)
                .toURL()
                .openConnection();
        connection.setReadTimeout((int) Waits.TIMEOUT.toMillis());
        try (InputStream in = connection.getInputStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
