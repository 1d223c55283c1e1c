package org.ftqueue.it.bench.peer;

import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.ftqueue.it.bench.LinkedSystem;
import org.ftqueue.it.bench.Target;
import org.ftqueue.it.link.Links;

/** Three nodes and one quorum queue, which forces its log to the disk before it confirms, by default. */
public final class RabbitSystem implements LinkedSystem {
    /** Debian's programs on the PATH change to the user and the data of its service; these are the ones that they call. */
    private static final Path OF_DEBIAN = Path.of("/usr/lib/rabbitmq/bin");

    private final ForeignServers servers = new ForeignServers("rabbitmq");
    private final Path programs;
    private final List<Integer> ports;
    private final int mapperPort;
    private final PeerNetwork network;

    public RabbitSystem() throws IOException {
        this(PeerNetwork.direct());
    }

    RabbitSystem(PeerNetwork network) throws IOException {
        this.network = network;
        Path onPath =
                ForeignServers.find("rabbitmq-server").orElseThrow().getParent().toRealPath();
        programs = onPath.equals(Path.of("/usr/sbin")) && Files.isDirectory(OF_DEBIAN) ? OF_DEBIAN : onPath;
        List<Integer> free = ForeignServers.freePorts(2 * NODES + 1);
        ports = free.subList(0, 2 * NODES);
        mapperPort = free.get(2 * NODES);
        Path cookie = Files.writeString(servers.directory().resolve(".erlang.cookie"), "BENCH");
        Files.setPosixFilePermissions(cookie, PosixFilePermissions.fromString("r--------"));
        Files.writeString(servers.directory().resolve("plugins"), "[].");
        for (int node = 0; node < NODES; node++) {
            servers.start(variables(node), List.of(program("rabbitmq-server")));
        }
        for (int node = 0; node < NODES; node++) {
            awaitStarted(node);
        }
        for (int node = 1; node < NODES; node++) {
            control(node, "stop_app");
            control(node, "join_cluster", name(0));
            control(node, "start_app");
        }
    }

    /** Returns the AMQP port of the first node. A queue that is declared there has its leader there. */
    public int firstPort() {
        return ports.get(0);
    }

    /** The host in a node's name is where the others ask the port mapper for its port, and then connect. */
    private String name(int node) {
        return "r" + node + "@" + network.advertised(node);
    }

    private String program(String name) {
        return programs.resolve(name).toString();
    }

    /** Everything that would otherwise be shared with a RabbitMQ of this machine. */
    private Map<String, String> variables(int node) throws IOException {
        Path own = Files.createDirectories(servers.directory().resolve("r" + node));
        Map<String, String> variables = new HashMap<>();
        variables.put("HOME", servers.directory().toString());
        variables.put(
                "ERL_EPMD_ADDRESS",
                IntStream.range(0, NODES)
                        .mapToObj(network::advertised)
                        .distinct()
                        .collect(Collectors.joining(",")));
        variables.put("ERL_EPMD_PORT", Integer.toString(mapperPort));
        variables.put(
                "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS",
                "-kernel inet_dist_use_interface {" + network.home(node).replace('.', ',') + "}");
        variables.put("RABBITMQ_USE_LONGNAME", "true");
        variables.put("RABBITMQ_NODENAME", name(node));
        variables.put("RABBITMQ_NODE_IP_ADDRESS", "127.0.0.1");
        variables.put("RABBITMQ_NODE_PORT", ports.get(node).toString());
        variables.put("RABBITMQ_DIST_PORT", ports.get(NODES + node).toString());
        variables.put("RABBITMQ_MNESIA_BASE", own.resolve("data").toString());
        variables.put("RABBITMQ_LOG_BASE", own.resolve("log").toString());
        variables.put("RABBITMQ_GENERATED_CONFIG_DIR", own.resolve("config").toString());
        variables.put("RABBITMQ_PID_FILE", own.resolve("pid").toString());
        variables.put(
                "RABBITMQ_ENABLED_PLUGINS_FILE",
                servers.directory().resolve("plugins").toString());
        variables.put("RABBITMQ_CONFIG_FILE", own.resolve("none").toString());
        variables.put("RABBITMQ_CONF_ENV_FILE", own.resolve("none").toString());
        return variables;
    }

    /** A node refuses to start if its distribution port is in use at any address, so its links open after it listens for clients. */
    private void awaitStarted(int node) throws IOException {
        Awaitility.await("RabbitMQ")
                .atMost(Duration.ofMinutes(5))
                .ignoreExceptions()
                .until(() -> {
                    open(node).close();
                    return true;
                });
        network.open(node, ports.get(NODES + node));
        control(node, "await_startup");
    }

    /** Returns the command that runs {@code rabbitmqctl} with these words against the first node. */
    public List<String> controlCommand(String... words) throws IOException {
        List<String> command = new ArrayList<>(List.of("env"));
        variables(0).forEach((name, value) -> command.add(name + "=" + value));
        command.addAll(List.of(program("rabbitmqctl"), "-q", "-n", name(0)));
        command.addAll(List.of(words));
        return command;
    }

    private String control(int node, String... words) throws IOException {
        List<String> command = new ArrayList<>(List.of(program("rabbitmqctl"), "-q", "-n", name(node)));
        command.addAll(List.of(words));
        return run(node, command);
    }

    /** Returns the output of the command. */
    private String run(int node, List<String> command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(servers.directory().resolve("control").toFile());
        builder.environment().putAll(variables(node));
        int code = builder.start().onExit().join().exitValue();
        String output = Files.readString(servers.directory().resolve("control"));
        if (code != 0) {
            throw new IOException(command + ": " + output);
        }
        return output;
    }

    @Override
    public Target connect(int connections) throws IOException {
        return connect(connections, IntUnaryOperator.identity());
    }

    @Override
    public Links links() {
        return network.links();
    }

    /** Returns the leader of the queue, or the first node before the queue is declared. */
    @Override
    public int leader() throws IOException {
        String leader = control(0, "list_queues", "leader");
        return IntStream.range(0, NODES)
                .filter(node -> leader.contains(name(node)))
                .findFirst()
                .orElse(0);
    }

    @Override
    public Target.Purgeable connectTo(int node, int connections) throws IOException {
        return connect(connections, connection -> node);
    }

    private RabbitTarget connect(int connections, IntUnaryOperator nodeOfConnection) throws IOException {
        List<RabbitChannel> channels = new ArrayList<>();
        for (int i = 0; i < connections; i++) {
            try {
                channels.add(new RabbitChannel(open(nodeOfConnection.applyAsInt(i))));
            } catch (TimeoutException e) {
                throw new IOException(e);
            }
        }
        return new RabbitTarget(channels);
    }

    /** Connections go to the nodes in turn. */
    Connection open(int number) throws IOException, TimeoutException {
        ConnectionFactory factory = new ConnectionFactory();
        factory.setHost("127.0.0.1");
        factory.setPort(ports.get(number % NODES));
        return factory.newConnection();
    }

    /** Returns the ids of the servers' processes. */
    List<Long> pids() {
        return servers.running().stream().map(ProcessHandle::pid).toList();
    }

    ForeignServers servers() {
        return servers;
    }

    /** The port mapper is a daemon that nobody's process tree has. */
    @Override
    public void close() {
        servers.end();
        try {
            run(0, List.of("epmd", "-port", Integer.toString(mapperPort), "-kill"));
        } catch (IOException gone) {
            // That is what was wanted.
        }
        servers.close();
        network.close();
    }
}
