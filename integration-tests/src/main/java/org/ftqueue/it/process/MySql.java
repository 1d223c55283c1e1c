package org.ftqueue.it.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.mariadb.jdbc.MariaDbDataSource;

/**
 * A new server of Debian's MariaDB on loopback, with the database {@code shop}. With {@code -Dftq.mysqld=PROGRAM} it is that MySQL
 * instead. For one thread.
 */
public final class MySql implements DatabaseServer {
    private static final Path SCRIPT =
            Path.of(System.getProperty("ftq.repository"), "integration-tests/src/main/sh/mysql-server");

    private final Path directory = Files.createTempDirectory("ftq-mysql");
    private final int port = FreePorts.take(1).remove();
    private List<String> options;
    private Process server;

    /** Returns when the server accepts connections. The options are those of its command line. */
    public MySql(String... options) throws IOException {
        this.options = List.of(options);
        server = start();
    }

    /** As {@link #killAndRestart}, with other options. */
    public void restartWith(String... changed) throws IOException {
        options = List.of(changed);
        killAndRestart();
    }

    public int port() {
        return port;
    }

    public Path socket() {
        return directory.resolve("socket");
    }

    private Process start() throws IOException {
        List<String> command = new ArrayList<>(List.of(
                SCRIPT.toAbsolutePath().toString(),
                directory.toString(),
                String.valueOf(port),
                System.getProperty("ftq.mysqld", "")));
        command.addAll(options);
        return DatabaseProcess.start(
                command,
                directory,
                () -> source(url() + "&createDatabaseIfNotExist=true")
                        .getConnection()
                        .close());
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
