package org.ftqueue.it.outbox;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.ftqueue.api.Outcome;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.internal.wire.DetailCodec;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.it.process.Python;
import org.ftqueue.outbox.OutboxRelay;
import org.ftqueue.outbox.relay.Sql;
import org.ftqueue.outbox.relay.TestedRelay;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Python's relays, in one child process for each interpreter, which ends with this JVM. A relay uses the test's client, clock and log, and connects
 * to the database of the test's DataSource. If that is a proxy, it sees each statement, and chooses its server. Thread-safe.
 */
final class PythonRelays implements TestedRelay.Language {
    private static final Map<String, PythonRelays> BY_INTERPRETER = new ConcurrentHashMap<>();
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HexFormat HEX = HexFormat.of();

    private final ExecutorService threads =
            Executors.newCachedThreadPool(work -> DaemonThreads.unstarted("python-relay", work));
    private final Map<Integer, CompletableFuture<JsonNode>> answers = new ConcurrentHashMap<>();
    private final Map<Integer, Remote> relays = new ConcurrentHashMap<>();
    private final AtomicInteger numbers = new AtomicInteger();
    private final Process process;
    private final Writer toPython;

    private PythonRelays(String interpreter, String postgresDriver, String mySqlDriver) {
        String script = Python.project().resolve("tests/once/relay_bridge.py").toString();
        try {
            process = new Python(System.getProperty(interpreter, "python3"), false)
                    .command(script, postgresDriver, mySqlDriver)
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        toPython = process.outputWriter(StandardCharsets.UTF_8);
        threads.execute(() -> process.errorReader().lines().forEach(System.err::println));
        threads.execute(this::listen);
    }

    /** Returns relays with psycopg, mysqlclient and sqlite3. */
    static TestedRelay.Language withDriversOfDjango() {
        return BY_INTERPRETER.computeIfAbsent("ftq.django", name -> new PythonRelays(name, "psycopg", "MySQLdb"));
    }

    /** Returns relays with psycopg2, PyMySQL and sqlite3. */
    static TestedRelay.Language withOtherDrivers() {
        return BY_INTERPRETER.computeIfAbsent("ftq.fastapi", name -> new PythonRelays(name, "psycopg2", "pymysql"));
    }

    @Override
    public TestedRelay relay(DataSource database, FtqClient client, Clock clock) {
        Remote relay = new Remote(database, client, clock);
        relays.put(relay.number, relay);
        relay.value(Proxy.isProxyClass(database.getClass()) ? "watched" : "plain");
        return relay;
    }

    private void listen() {
        try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                JsonNode message = JSON.readTree(line);
                if (message.has("answers")) {
                    answers.remove(message.get("answers").asInt()).complete(message);
                } else {
                    threads.execute(() -> serve(message));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            answers.values().forEach(answer -> answer.completeExceptionally(new IOException("Python has ended")));
        }
    }

    private void serve(JsonNode call) {
        ObjectNode answer =
                JSON.createObjectNode().put("answers", call.get("id").asInt());
        try {
            Remote relay = relays.get(call.get("relay").asInt());
            answer.putPOJO(
                    "value",
                    relay.serve(call.get("call").asString(), call.get("text").asString()));
        } catch (SQLException | RuntimeException | Error e) {
            // Unlike MariaDB's driver for Java, those for Python do not name the connection.
            answer.put("error", String.valueOf(e.getMessage()).replaceAll("\\(conn=\\d+\\) ", ""));
        }
        write(answer);
    }

    private synchronized void write(JsonNode message) {
        try {
            toPython.write(JSON.writeValueAsString(message) + "\n");
            toPython.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Map<String, String> settingsOf(Connection connection) throws SQLException {
        DatabaseMetaData about = connection.getMetaData();
        String url = about.getURL();
        if (url.startsWith("jdbc:sqlite:")) {
            return Map.of("url", url);
        }
        boolean postgres = url.startsWith("jdbc:postgresql:");
        String level = switch (connection.getTransactionIsolation()) {
            case Connection.TRANSACTION_READ_UNCOMMITTED -> "READ UNCOMMITTED";
            case Connection.TRANSACTION_REPEATABLE_READ -> "REPEATABLE READ";
            case Connection.TRANSACTION_SERIALIZABLE -> "SERIALIZABLE";
            default -> "READ COMMITTED";
        };
        return Map.of(
                "url",
                url,
                "user",
                about.getUserName(),
                "setup",
                "SET SESSION " + (postgres ? "CHARACTERISTICS AS " : "") + "TRANSACTION ISOLATION LEVEL " + level,
                "charset",
                postgres
                        ? ""
                        : Sql.run(connection, "SELECT @@character_set_client").get(0));
    }

    private static Map<String, String> fieldsOf(Outcome outcome) {
        if (outcome instanceof Outcome.Rejected rejected) {
            String details = HEX.formatHex(DetailCodec.encode(rejected.details()));
            return Map.of("reason", rejected.reason().name(), "hint", rejected.hint(), "details", details);
        }
        return Map.of("reply", HEX.formatHex(((Outcome.Applied) outcome).reply()));
    }

    private final class Remote implements TestedRelay {
        private final int number = numbers.incrementAndGet();
        private final DataSource database;
        private final FtqClient client;
        private final Clock clock;

        /** Is open while Python runs a statement. */
        private volatile Connection lent;

        Remote(DataSource database, FtqClient client, Clock clock) {
            this.database = database;
            this.client = client;
            this.clock = clock;
        }

        Object serve(String call, String text) throws SQLException {
            return switch (call) {
                case "clock" -> clock.monotonicNanos();
                case "read" ->
                    fieldsOf(client.read(QueueOps.decodeQuery(HEX.parseHex(text)))
                            .join()
                            .outcome());
                case "submit" ->
                    fieldsOf(client.submit(QueueOps.decodeCommand(HEX.parseHex(text)))
                            .join()
                            .outcome());
                case "settings" -> settings();
                case "begin" -> begin(text);
                case "end" -> {
                    lent.close();
                    yield true;
                }
                default -> {
                    System.getLogger(OutboxRelay.class.getName()).log(System.Logger.Level.valueOf(call), text);
                    yield true;
                }
            };
        }

        private Map<String, String> settings() throws SQLException {
            try (Connection connection = database.getConnection();
                    Statement statement = connection.createStatement()) {
                return settingsOf(statement.getConnection());
            }
        }

        /** Returns the settings of the connection that the DataSource has chosen for this statement. */
        private Map<String, String> begin(String sql) throws SQLException {
            lent = database.getConnection();
            if (lent.getMetaData().getURL().startsWith("jdbc:sqlite:")) {
                return settingsOf(lent);
            }
            try (PreparedStatement statement = lent.prepareStatement(sql)) {
                return settingsOf(statement.getConnection());
            }
        }

        private JsonNode call(String method) {
            int id = numbers.incrementAndGet();
            CompletableFuture<JsonNode> answer = new CompletableFuture<>();
            answers.put(id, answer);
            write(JSON.createObjectNode().put("id", id).put("relay", number).put("call", method));
            return answer.join();
        }

        private JsonNode value(String method) {
            JsonNode answer = call(method);
            if (answer.has("error")) {
                throw new IllegalStateException(answer.get("error").asString());
            }
            return answer.get("value");
        }

        @Override
        public Pause attempt() {
            JsonNode pause = value("attempt");
            return new Pause(
                    Math.round(1000 * pause.get(0).asDouble()), pause.get(1).asBoolean());
        }

        @Override
        public boolean isActive() {
            return value("isActive").asBoolean();
        }

        @Override
        public void start() {
            value("start");
        }

        @Override
        public void wake() {
            value("wake");
        }

        @Override
        public void flush() throws SQLException {
            JsonNode answer = call("flush");
            if (answer.has("error")) {
                throw new SQLException(answer.get("error").asString());
            }
        }

        @Override
        public Optional<String> failure() {
            return Optional.ofNullable(value("failure").stringValue(null));
        }

        @Override
        public Map<String, String> refusals() {
            return JSON.convertValue(value("refusals"), new TypeReference<>() {});
        }

        @Override
        public Set<String> missingQueues() {
            return JSON.convertValue(value("missingQueues"), new TypeReference<>() {});
        }

        @Override
        public long moved() {
            return value("moved").asLong();
        }

        @Override
        public void close() {
            value("close");
        }
    }
}
