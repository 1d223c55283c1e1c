package org.ftqueue.it.bench.interfaces;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.UserName;
import org.ftqueue.client.ChatClient;
import org.ftqueue.client.ChatLogin;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.client.Transaction;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.it.bench.CompilerTime;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Postgres;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.it.process.TestGroup;

/**
 * New servers, and the clients that use them. Each turn has a new queue or account. This JVM fills and checks it, outside of the
 * measurement, and its own CPU time is not counted. Methods block. For one thread.
 */
final class Stage implements AutoCloseable {
    /** The account that sends all chat messages. */
    static final String SENDER = "sender";

    private final Clients launcher;
    private final Deque<Runnable> closers = new ArrayDeque<>();
    private final Map<Column, String> addresses = new EnumMap<>(Column.class);
    private final Map<Column, Client> clients = new EnumMap<>(Column.class);
    private final Set<Column> relays = EnumSet.noneOf(Column.class);
    private final String binaryAddresses;
    private final FtqClient control;
    private final ChatClient chat;
    private Callable<Long> snapshotIndex = () -> 0L;
    private int databasePort;
    private int turns;

    /** The CPU time of some jobs, in seconds. The compilers' time is not in that of the client and the servers. */
    record Cost(long jobs, double client, double servers, double compilers) {
        static final Cost NONE = new Cost(0, 0, 0, 0);

        Cost plus(Cost more) {
            return new Cost(jobs + more.jobs, client + more.client, servers + more.servers, compilers + more.compilers);
        }

        double seconds() {
            return client + servers;
        }

        double microsForAJob() {
            return 1e6 * seconds() / jobs;
        }
    }

    Stage(Row.Servers servers, Clients launcher) throws IOException {
        this.launcher = launcher;
        List<NodeAddress> binary = servers == Row.Servers.SEQUENCER ? startGroup() : startNode();
        binaryAddresses = NodeAddress.join(binary);
        if (servers == Row.Servers.NODE_AND_DATABASE) {
            Postgres postgres = new Postgres();
            closers.push(postgres::close);
            databasePort = postgres.port();
        }
        control = FtqClient.connect(ClientOptions.of(binary));
        closers.push(control::close);
        chat = new ChatClient(control);
        closers.push(chat::close);
        if (servers == Row.Servers.NODE) {
            chat.create(UserName.parse(SENDER), Optional.empty()).join();
        }
    }

    private List<NodeAddress> startGroup() {
        TestGroup group = TestGroup.of(launcher.distribution(), 3);
        closers.push(group::close);
        return group.start().addresses();
    }

    private List<NodeAddress> startNode() {
        TestCluster cluster = TestCluster.start(
                launcher.distribution(),
                new ClusterSpec(1, RaftConfig.DEFAULT, Set.of(ClusterSpec.Own.SQS_PORT), 0, 0));
        closers.push(cluster::close);
        NodeId node = cluster.awaitLeader();
        snapshotIndex = () -> cluster.status(node).orElseThrow().snapshotIndex();
        addresses.put(Column.GRPC, cluster.grpcAddress(node));
        addresses.put(Column.JSON, cluster.sqsAddress(node).toString());
        addresses.put(Column.SQS, cluster.sqsAddress(node).toString());
        return cluster.addresses();
    }

    /** Starts what a cell needs. Returns false if the column lacks the row's operation, as the Python package of a baseline may lack the outbox. */
    boolean open(Row row, Column column) throws IOException, SQLException {
        if (!column.has(row)) {
            return false;
        }
        Request request = request(row, column, 0);
        if (!clients.containsKey(column)) {
            Client client = launcher.start(column, addresses.getOrDefault(column, binaryAddresses));
            closers.push(client::close);
            clients.put(column, client);
            if (databasePort != 0) {
                execute(
                        request.jdbcUrl().replace(request.database(), "postgres"),
                        "CREATE DATABASE " + request.database());
                execute(request.jdbcUrl(), "CREATE TABLE orders (body text)");
            }
        }
        if (row.operation() != Operation.RELAY) {
            return true;
        }
        if (relays.add(column)) {
            client(column).run(request);
        }
        try (Connection connection = DriverManager.getConnection(request.jdbcUrl())) {
            return connection
                    .getMetaData()
                    .getTables(null, null, "ftq_outbox", null)
                    .next();
        }
    }

    /** Measures this many jobs of an open cell, again if the node has written a snapshot meanwhile. Throws if work is missing. */
    Cost measure(Row row, Column column, int count) throws Exception {
        while (true) {
            Request request = request(row, column, count);
            long snapshot = snapshotIndex.call();
            Cost cost = switch (row.operation()) {
                case SEND, READ -> onAccount(request, column);
                default ->
                    row.servers() == Row.Servers.SEQUENCER
                            ? inGroup(request, column)
                            : onQueue(request, column, row.isFair());
            };
            if (snapshotIndex.call() == snapshot) {
                return cost;
            }
        }
    }

    private Request request(Row row, Column column, int count) {
        return new Request(
                row.operation(),
                "turn-" + turns++,
                count,
                row.operation() == Operation.PUSH_ONE ? 1 : row.size().batch,
                databasePort,
                "of_" + column.name().toLowerCase(Locale.ROOT),
                launcher.scratch().resolve(row.size().name()));
    }

    private Cost onQueue(Request request, Column column, boolean fair) throws Exception {
        Operation operation = request.operation();
        control.create(Label.of(request.queue())).join();
        QueueRef queue = QueueRef.of(Label.of(request.queue()));
        if (fair) {
            control.groups(queue).makeFair().join();
        }
        boolean consumes = Set.of(Operation.TAKE, Operation.WORK, Operation.STEPS, Operation.ONCE)
                .contains(operation);
        if (consumes || operation == Operation.LIST || operation == Operation.EXPORT) {
            fill(request, queue, fair);
        }
        Cost cost = operation == Operation.RELAY
                ? relay(request, column, queue)
                : time(request, column, () -> client(column).run(request));
        QueueDetails after = control.details(queue).join();
        require(request, "ready jobs", after.summary().size(), consumes ? 0 : request.count());
        require(request, "acknowledgements", after.outcomes().acknowledged(), consumes ? request.count() : 0);
        if (operation == Operation.PUSH_TENANTS) {
            require(
                    request,
                    "tenants",
                    after.groups(),
                    Job.of(request).stream().map(Job::tenant).distinct().count());
        }
        if (operation == Operation.ONCE) {
            require(request, "rows", execute(request.jdbcUrl(), "DELETE FROM orders"), request.count());
        }
        control.destroy(queue, false).join();
        return cost;
    }

    /** Asks through {@code ftq}, since the group of a baseline may refuse the library of this JVM. */
    private Cost inGroup(Request request, Column column) throws Exception {
        FtqShell ftq = (FtqShell) client(Column.FTQ);
        ftq.ask("queue create " + request.queue());
        Cost cost = time(request, column, () -> client(column).run(request));
        require(
                request,
                "jobs",
                Long.parseLong(ftq.ask("queue purge --yes " + request.queue()).get(0)),
                request.count());
        return cost;
    }

    private void fill(Request request, QueueRef queue, boolean fair) {
        for (List<Job> batch : Job.batches(request, request.batch())) {
            Transaction pushes = control.transaction();
            batch.stream()
                    .collect(Collectors.groupingBy(
                            job -> fair ? PushOptions.NONE.inGroup(Label.of(job.tenant())) : PushOptions.NONE,
                            Collectors.mapping(job -> Item.of(job.body()), Collectors.toList())))
                    .forEach((options, items) -> pushes.push(queue, items, options));
            pushes.commit().join();
        }
    }

    /** The rows are inserted before the measurement, and the relay sees them at the commit. */
    private Cost relay(Request request, Column column, QueueRef queue) throws Exception {
        try (Connection connection = DriverManager.getConnection(request.jdbcUrl());
                PreparedStatement insert =
                        connection.prepareStatement("INSERT INTO ftq_outbox (queue, body) SELECT ?, unnest(?)");
                PreparedStatement waiting = connection.prepareStatement("SELECT 1 FROM ftq_outbox LIMIT 1")) {
            connection.setAutoCommit(false);
            insert.setString(1, request.queue());
            insert.setArray(
                    2,
                    connection.createArrayOf(
                            "text", Job.of(request).stream().map(Job::body).toArray()));
            insert.executeUpdate();
            Cost cost = time(request, column, () -> {
                connection.setAutoCommit(true);
                Awaitility.await("the relay")
                        .pollInSameThread()
                        .pollInterval(Duration.ofMillis(25))
                        .atMost(Duration.ofMinutes(1))
                        .until(() -> control.size(queue).join() >= request.count()
                                && !waiting.executeQuery().next());
                return control.size(queue).join();
            });
            // Dead rows would slow the next turn until an autovacuum, which would then fall into some turn.
            execute(request.jdbcUrl(), "VACUUM ftq_outbox");
            return cost;
        }
    }

    private Cost onAccount(Request request, Column column) throws Exception {
        UserName account = UserName.parse(request.queue());
        chat.create(account, Optional.empty()).join();
        boolean reads = request.operation() == Operation.READ;
        if (reads) {
            ChatLogin sender =
                    chat.logIn(UserName.parse(SENDER), Optional.empty()).join();
            for (List<Job> batch : Job.batches(request, request.batch())) {
                batch.stream()
                        .map(job -> sender.send(account, job.body()))
                        .toList()
                        .forEach(CompletableFuture::join);
            }
            sender.logOut().join();
        }
        Cost cost = time(request, column, () -> client(column).run(request));
        long left = chat.logIn(account, Optional.empty()).join().delete(true).join();
        require(request, "unread messages", left, reads ? 0 : request.count());
        return cost;
    }

    /** The servers are the descendants of this JVM that belong to no client. */
    private Cost time(Request request, Column column, Callable<Long> work) throws Exception {
        Map<Long, Boolean> isClient = new HashMap<>();
        ProcessHandle.current().descendants().forEach(process -> isClient.put(process.pid(), false));
        clients.values().stream().flatMap(Client::processes).forEach(process -> isClient.remove(process.pid()));
        client(column).processes().forEach(process -> isClient.put(process.pid(), true));
        Cost before = used(isClient);
        require(request, "handled jobs", work.call(), request.count());
        Cost after = used(isClient);
        return new Cost(
                request.count(),
                after.client() - before.client(),
                after.servers() - before.servers(),
                after.compilers() - before.compilers());
    }

    private static Cost used(Map<Long, Boolean> isClient) {
        Cost sum = Cost.NONE;
        for (Map.Entry<Long, Boolean> process : isClient.entrySet()) {
            try {
                CompilerTime time = CompilerTime.of(List.of(process.getKey()));
                double own = (time.allTicks() - time.compilerTicks()) / 100.0;
                boolean client = process.getValue();
                sum = sum.plus(new Cost(0, client ? own : 0, client ? 0 : own, time.compilerTicks() / 100.0));
            } catch (IOException ended) {
                // Its parent has its time now.
            }
        }
        return sum;
    }

    private Client client(Column column) {
        return Objects.requireNonNull(clients.get(column));
    }

    private static long execute(String url, String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            return statement.executeUpdate(sql);
        }
    }

    private static void require(Request request, String what, long found, long expected) {
        if (found != expected) {
            throw new IllegalStateException(found + " " + what + " in place of " + expected + ", after " + request);
        }
    }

    @Override
    public void close() {
        closers.forEach(Runnable::run);
    }
}
