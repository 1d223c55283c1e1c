package org.ftqueue.it.bench.peer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.ftqueue.it.bench.MeasuredSystem;
import org.ftqueue.it.bench.Target;
import org.ftqueue.it.process.Distribution;

/** Three KRaft nodes with the JVM options of our nodes, which fsync each write. {@code bench peers} downloads their jars. */
final class KafkaSystem implements MeasuredSystem {
    private static final int NODES = 3;

    /** As many as FTQueue has queues. */
    private static final int PARTITIONS = 7;

    private static final String CLUSTER_ID = "FtqueueBenchmarkPeer0g";

    private final ForeignServers servers = new ForeignServers("kafka");
    private final List<Integer> ports = ForeignServers.freePorts(2 * NODES);
    private final Distribution distribution;
    private int topics;

    KafkaSystem(Distribution distribution) throws IOException, InterruptedException {
        this.distribution = distribution;
        for (int node = 0; node < NODES; node++) {
            String file = Files.writeString(servers.directory().resolve(node + ".properties"), configuration(node))
                    .toString();
            format(file);
            servers.start(Map.of(), java("kafka.Kafka", file));
        }
        ports.subList(0, NODES).forEach(servers::awaitListening);
    }

    private String configuration(int node) {
        String voters = IntStream.range(0, NODES)
                .mapToObj(voter -> voter + "@127.0.0.1:" + ports.get(NODES + voter))
                .collect(Collectors.joining(","));
        return String.join(
                "\n",
                "node.id=" + node,
                "process.roles=broker,controller",
                "controller.listener.names=RAFT",
                "controller.quorum.voters=" + voters,
                "listener.security.protocol.map=RAFT:PLAINTEXT,PLAINTEXT:PLAINTEXT",
                "listeners=PLAINTEXT://127.0.0.1:" + ports.get(node) + ",RAFT://127.0.0.1:" + ports.get(NODES + node),
                "log.dirs=" + servers.directory().resolve("data-" + node),
                "log.flush.interval.messages=1",
                "min.insync.replicas=2",
                "offsets.topic.num.partitions=1",
                "share.coordinator.state.topic.num.partitions=1");
    }

    private void format(String configuration) throws IOException, InterruptedException {
        Path log = servers.directory().resolve("format.log");
        Process tool = new ProcessBuilder(java(
                        "kafka.tools.StorageTool", "format", "--cluster-id", CLUSTER_ID, "--config", configuration))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        if (tool.waitFor() != 0) {
            throw new IOException("Kafka cannot format its directory: " + Files.readString(log));
        }
    }

    private List<String> java(String... words) {
        List<String> command =
                new ArrayList<>(List.of(Distribution.javaExecutable().toString()));
        command.addAll(distribution.nodeJvmOptions());
        command.addAll(List.of("-cp", System.getProperty("ftq.repository") + "/integration-tests/target/kafka/*"));
        command.addAll(List.of(words));
        return command;
    }

    /** Each target has a new topic, and a share group of the same name. */
    @Override
    public Target connect(int connections) throws IOException {
        String name = "bench-" + ++topics;
        String bootstrap = "127.0.0.1:" + ports.get(0);
        try {
            KafkaObject admin =
                    KafkaObject.type("clients.admin.AdminClient").get("create", Map.of("bootstrap.servers", bootstrap));
            try {
                createTopic(admin, name);
                readFromStart(admin, name);
            } finally {
                admin.call("close");
            }
            return new KafkaTarget(bootstrap, name, connections);
        } catch (Exception e) {
            throw new IOException("Kafka is not ready", e);
        }
    }

    private static void createTopic(KafkaObject admin, String name) throws Exception {
        Awaitility.await("all of Kafka's nodes")
                .atMost(Duration.ofMinutes(2))
                .until(() -> await(admin.get("describeCluster").get("nodes")) instanceof Collection<?> nodes
                        && nodes.size() == NODES);
        Object topic = KafkaObject.create("clients.admin.NewTopic", name, PARTITIONS, (short) NODES);
        await(admin.get("createTopics", List.of(topic)).get("all"));
    }

    private static void readFromStart(KafkaObject admin, String group) throws Exception {
        Object ofGroup = KafkaObject.type("common.config.ConfigResource$Type")
                .get("valueOf", "GROUP")
                .value();
        Object set = KafkaObject.type("clients.admin.AlterConfigOp$OpType")
                .get("valueOf", "SET")
                .value();
        Object entry = KafkaObject.create("clients.admin.ConfigEntry", "share.auto.offset.reset", "earliest");
        Map<Object, List<Object>> change = Map.of(
                KafkaObject.create("common.config.ConfigResource", ofGroup, group),
                List.of(KafkaObject.create("clients.admin.AlterConfigOp", entry, set)));
        await(admin.get("incrementalAlterConfigs", change).get("all"));
    }

    private static Object await(KafkaObject future) throws Exception {
        return ((Future<?>) future.value()).get();
    }

    @Override
    public void close() {
        servers.close();
    }
}
