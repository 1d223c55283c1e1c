package org.ftqueue.it;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ftqueue.NeedsRoot;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.it.check.Operation;
import org.ftqueue.it.load.RecordingClient;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.ClusterSpec.Own;
import org.ftqueue.it.process.TestCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A node that was killed between writing an entry and forcing it to the disk counts it only when it is there. */
@NeedsRoot
class UnforcedLogIT {
    private static final NodeId NODE = new NodeId("n1");

    @RegisterExtension
    static final Scenario SCENARIO = Scenario.on(new ClusterSpec(1, RaftConfig.DEFAULT, Set.of(Own.DISK), 0, 0));

    @Test
    void whatItFindsAtItsStartIsOnTheDiskBeforeAnybodyHearsOfIt() throws Exception {
        TestCluster cluster = SCENARIO.cluster();
        RecordingClient client = SCENARIO.recordingClient();
        client.perform(new Operation.Create("jobs")).join();
        Path log = log(cluster);
        long forced = end(log);
        client.perform(new Operation.Push(1, values(client))).join();
        cluster.kill(NODE);
        writeAgain(log, forced);

        cluster.restart(NODE);
        client.perform(new Operation.Size(1)).join();
        cluster.cutPower(List.of(NODE));

        cluster.restart(NODE);
        SCENARIO.conclude();
    }

    /** More than a block of the disk, since the last one of a file may get there by itself. */
    private static List<Integer> values(RecordingClient client) {
        return IntStream.range(0, 5_000).map(i -> client.nextValue()).boxed().toList();
    }

    private static Path log(TestCluster cluster) throws IOException {
        try (Stream<Path> files = Files.walk(cluster.dataOf(NODE))) {
            return files.filter(file -> file.getFileName().toString().startsWith("log_inprogress"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    /** Behind it the file has only zeros. */
    private static long end(Path log) throws IOException {
        byte[] bytes = Files.readAllBytes(log);
        int end = bytes.length;
        while (bytes[end - 1] == 0) {
            end--;
        }
        return end;
    }

    /** The file reads as before, but what stands behind {@code from} is not on the disk yet. */
    private static void writeAgain(Path log, long from) throws IOException {
        byte[] bytes = Files.readAllBytes(log);
        byte[] tail = Arrays.copyOfRange(bytes, (int) from, bytes.length);
        try (FileChannel channel = FileChannel.open(log, StandardOpenOption.WRITE)) {
            channel.write(ByteBuffer.allocate(tail.length), from);
            channel.force(true);
            channel.write(ByteBuffer.wrap(tail), from);
        }
    }
}
