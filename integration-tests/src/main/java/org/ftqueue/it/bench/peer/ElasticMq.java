package org.ftqueue.it.bench.peer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.it.process.Distribution;

/** One ElasticMQ server on loopback, with its queues in memory. {@code bench sqs} downloads its jars. */
public final class ElasticMq implements AutoCloseable {
    private static final String LOOPBACK = "127.0.0.1";

    private final ForeignServers servers = new ForeignServers("elasticmq");
    private final int port = ForeignServers.freePort();

    /** Starts the server and waits until it listens. */
    public ElasticMq(List<String> jvmOptions) throws IOException {
        Path logging = Files.writeString(
                servers.directory().resolve("logback.xml"), "<configuration><root level='OFF'/></configuration>");
        List<String> command =
                new ArrayList<>(List.of(Distribution.javaExecutable().toString()));
        command.addAll(jvmOptions);
        command.addAll(List.of(
                "-Dlogback.configurationFile=" + logging,
                "-Dnode-address.host=" + LOOPBACK,
                "-Dnode-address.port=" + port,
                "-Drest-sqs.bind-hostname=" + LOOPBACK,
                "-Drest-sqs.bind-port=" + port,
                "-Drest-stats.enabled=false",
                "-Drest-stats.bind-hostname=" + LOOPBACK,
                "-cp",
                System.getProperty("ftq.repository") + "/integration-tests/target/elasticmq/*",
                "org.elasticmq.server.Main"));
        servers.start(Map.of(), command);
        servers.awaitListening(port);
    }

    /** Returns its SQS port. */
    public NodeAddress address() {
        return new NodeAddress(LOOPBACK, port);
    }

    /** Returns its process. */
    public List<ProcessHandle> processes() {
        return servers.running();
    }

    @Override
    public void close() {
        servers.close();
    }
}
