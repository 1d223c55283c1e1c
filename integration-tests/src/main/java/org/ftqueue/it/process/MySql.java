package org.ftqueue.it.process;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.mariadb.jdbc.MariaDbDataSource;

/**
 * A new server of Debian's MariaDB on loopback, with the database {@code shop}. With {@code -Dftq.mysqld=PROGRAM} it is that MySQL
 * instead. It reads no option file, so MariaDB's default character set is latin1. For one thread.
 */
public final class MySql implements DatabaseServer {
    private static final String MYSQLD = System.getProperty("ftq.mysqld", "");
    private static final Path MARIADBD = Path.of("/usr/sbin/mariadbd");

    private final Path directory = Files.createTempDirectory("ftq-mysql");
    private final int port = FreePorts.take(1).remove();
    private Process server;

    /** Returns when the server accepts connections. */
    public MySql() throws IOException {
        if (!MYSQLD.isEmpty()) {
            Program.run(command(MYSQLD, "--initialize-insecure"));
        } else if (Files.exists(MARIADBD)) {
            Program.run(command("mariadb-install-db", "--auth-root-authentication-method=normal", "--skip-test-db"));
        } else {
            throw new IOException("there is no " + MARIADBD + "; install Debian's package mariadb-server");
        }
        server = start();
    }

    /** The server ends with the thread that started it, also if this JVM is killed. */
    private String[] command(String program, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                "setpriv",
                "--pdeathsig=KILL",
                program,
                "--no-defaults",
                "--user=" + System.getProperty("user.name"),
                "--datadir=" + directory.resolve("data")));
        command.addAll(List.of(arguments));
        return command.toArray(String[]::new);
    }

    private Process start() throws IOException {
        Path log = directory.resolve("log");
        Process started = new ProcessBuilder(command(
                        MYSQLD.isEmpty() ? MARIADBD.toString() : MYSQLD,
                        "--bind-address=127.0.0.1",
                        "--port=" + port,
                        "--socket=" + directory.resolve("socket"),
                        "--loose-mysqlx=OFF"))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        await().atMost(Duration.ofMinutes(2))
                .failFast("the server has exited; see " + log, () -> !started.isAlive())
                .ignoreExceptions()
                .untilAsserted(() -> source(url() + "&createDatabaseIfNotExist=true")
                        .getConnection()
                        .close());
        return started;
    }

    @Override
    public String url() {
        return "jdbc:mariadb://127.0.0.1:" + port + "/shop?user=root";
    }

    @Override
    public DataSource dataSource() {
        return source(url());
    }

    /** Returns a source without a pool, for a changed {@link #url}. */
    public static DataSource source(String url) {
        try {
            return new MariaDbDataSource(url);
        } catch (SQLException e) {
            throw new IllegalArgumentException(e);
        }
    }

    /** Ends the server with SIGKILL. */
    public void kill() {
        server.destroyForcibly().onExit().join();
    }

    @Override
    public void killAndRestart() throws IOException {
        kill();
        server = start();
    }

    @Override
    public void close() {
        kill();
        FileTree.delete(directory);
    }
}
