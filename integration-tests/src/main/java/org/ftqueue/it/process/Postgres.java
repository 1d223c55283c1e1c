package org.ftqueue.it.process;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A new server of Debian's PostgreSQL on loopback, with default settings. For one thread. */
public final class Postgres implements PostgresEndpoint {
    private static final Path VERSIONS = Path.of("/usr/lib/postgresql");
    private static final boolean ROOT = "root".equals(System.getProperty("user.name"));

    private final Path programs = programs();
    private final Path directory = Files.createTempDirectory("ftq-postgres");
    private final int port = FreePorts.take(1).remove();
    private Process server;

    /** Returns when the server accepts connections. */
    public Postgres() throws IOException {
        this("initdb", "--no-sync", "--auth=trust", "--username=postgres", "--encoding=UTF8", "--no-locale");
    }

    private Postgres(String creator, String... arguments) throws IOException {
        if (ROOT) {
            Program.run("chown", "postgres:", directory.toString());
        }
        Program.run(command(creator, arguments));
        server = start();
    }

    /** Starts a streaming standby of this server, and returns when it accepts reads. */
    public Postgres newStandby() throws IOException {
        return new Postgres(
                "pg_basebackup",
                "--host=127.0.0.1",
                "--port=" + port,
                "--username=postgres",
                "--write-recovery-conf",
                "--checkpoint=fast",
                "--no-sync");
    }

    /** Starts a standby, and returns when each commit of this server waits for it. After a promotion it needs no standby itself. */
    public Postgres newSynchronousStandby() throws IOException, SQLException {
        Postgres standby = newStandby();
        configure("synchronous_standby_names = '*'");
        await().atMost(Duration.ofMinutes(2))
                .until(() -> number("SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'sync'") == 1);
        return standby;
    }

    /** Adds lines to {@code postgresql.conf}, which the server reads soon after. */
    public void configure(String... lines) throws IOException, SQLException {
        Files.write(directory.resolve("data/postgresql.conf"), List.of(lines), StandardOpenOption.APPEND);
        number("SELECT pg_reload_conf()::int");
    }

    /** Cancels the commits that now wait for a standby, and returns their number. Their clients get success and a warning. */
    public long cancelWaitsForStandby() throws SQLException {
        return number("SELECT count(pg_cancel_backend(pid)) FROM pg_stat_activity WHERE wait_event = 'SyncRep'");
    }

    /** Makes this standby a primary, and returns when it accepts writes. */
    public void promote() throws SQLException {
        if (number("SELECT pg_promote(true, 120)::int") != 1) {
            throw new SQLException("the standby was not promoted; see " + directory.resolve("log"));
        }
    }

    /** Ends the server at once, as a crash does, and keeps its files. */
    public void stop() {
        if (server.isAlive()) {
            signal("-QUIT");
        }
        server.onExit().join();
    }

    /** Stops the server if it runs, and returns when it accepts connections again. */
    public void restart() throws IOException {
        stop();
        server = start();
    }

    @Override
    public int port() {
        return port;
    }

    /** Returns the directory of the server's Unix socket, which the server's user can read. */
    public Path directory() {
        return directory;
    }

    private static Path programs() throws IOException {
        try (Stream<Path> versions = Files.isDirectory(VERSIONS) ? Files.list(VERSIONS) : Stream.empty()) {
            return versions.map(version -> version.resolve("bin"))
                    .filter(bin -> Files.exists(bin.resolve("postgres")))
                    .max(Comparator.naturalOrder())
                    .orElseThrow(() -> new IOException(
                            "there is no server in " + VERSIONS + "; install Debian's package postgresql"));
        }
    }

    /** The server refuses to run as root. It ends with the thread that started it, also if this JVM is killed. */
    static List<String> launcher() {
        List<String> command = new ArrayList<>(List.of("setpriv", "--pdeathsig=QUIT"));
        if (ROOT) {
            command.addAll(List.of("--reuid=postgres", "--regid=postgres", "--clear-groups"));
        }
        return command;
    }

    private String[] command(String program, String... arguments) {
        List<String> command = launcher();
        command.addAll(List.of(
                programs.resolve(program).toString(),
                "-D",
                directory.resolve("data").toString()));
        command.addAll(List.of(arguments));
        return command.toArray(String[]::new);
    }

    private Process start() throws IOException {
        String[] command =
                command("postgres", "-h", "127.0.0.1", "-p", String.valueOf(port), "-k", directory.toString());
        return DatabaseProcess.start(List.of(command), directory, () -> number("SELECT 1"));
    }

    /** Makes the server ask this user for its password. It trusts all others. */
    public void requirePasswordOf(String user) throws IOException, SQLException {
        Path rules = directory.resolve("data/pg_hba.conf");
        Files.writeString(rules, "host all " + user + " 127.0.0.1/32 scram-sha-256\n" + Files.readString(rules));
        number("SELECT pg_reload_conf()::int");
    }

    @Override
    public void killAndRestart() throws IOException {
        // Stopped, it neither starts nor reaps a process.
        signal("-STOP");
        await().atMost(Duration.ofMinutes(1)).until(() -> {
            server.children().forEach(ProcessHandle::destroyForcibly);
            return Program.run("ps", "-o", "state=", "--ppid", String.valueOf(server.pid()))
                    .matches("[Z\\s]*");
        });
        server.destroyForcibly().onExit().join();
        server = start();
    }

    private void signal(String name) {
        Program.run("kill", name, String.valueOf(server.pid()));
    }

    @Override
    public void close() {
        stop();
        FileTree.delete(directory);
    }
}
