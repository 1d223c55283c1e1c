package org.ftqueue.shell.command.outbox;

import java.io.IOException;
import java.io.PrintWriter;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.SocketException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.render.ErrorLines;
import org.jspecify.annotations.Nullable;

/** Connections to one database, with a driver from {@code lib/jdbc}. It keeps one for a second after its use. Thread-safe. */
final class Database implements DataSource, AutoCloseable {
    /** After a failover, the name of the host leads elsewhere, while the old server may keep its connections. */
    private static final long LIFETIME_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** So a standby holds no connection between its looks, and the active relay keeps its own. */
    private static final Executor AFTER_IDLE_TIME =
            CompletableFuture.delayedExecutor(1_100, TimeUnit.MILLISECONDS, Runnable::run);

    private final DatabaseUrl url;
    private final Driver driver;
    private final DriverSettings settings;
    private final Queue<Kept> idle = new ConcurrentLinkedQueue<>();
    private volatile boolean closed;

    /**
     * Whether a MySQL server without TLS has refused the last login. The next attempt does not ask for TLS, since the server would count that
     * as a broken handshake, and block this host after {@code max_connect_errors} of those without a login.
     */
    private volatile boolean refusedWithoutTls;

    private record Kept(Connection connection, long openedNanos, long uses) {}

    /**
     * Loads the driver, and does not connect yet.
     *
     * @param home of the distribution; if it is empty, the driver is on the class path
     * @throws Failure if a key of the URL cannot be obeyed
     */
    Database(DatabaseUrl url, Optional<Path> home) throws IOException {
        this.url = url;
        this.driver = driver(url.isPostgres() ? "org.postgresql.Driver" : "org.mariadb.jdbc.Driver", home);
        this.settings = new DriverSettings(url, keysOf(driver, url));
        url.socket().ifPresent(UnixSockets::leadTo);
    }

    /** As the constructor, and prints a warning for each unknown key of the URL. */
    static Database of(DatabaseUrl url, Invocation shell) throws IOException {
        Database database = new Database(url, shell.environment().home());
        ErrorLines errors = new ErrorLines(shell.environment().err());
        database.settings().warnings().forEach(warning -> errors.remark("warning: " + warning));
        return database;
    }

    DriverSettings settings() {
        return settings;
    }

    private static List<String> keysOf(Driver driver, DatabaseUrl url) {
        try {
            return Stream.of(driver.getPropertyInfo(url.jdbc(), new Properties()))
                    .map(property -> property.name)
                    .toList();
        } catch (SQLException e) {
            throw Failure.usage("the driver does not accept " + url + ": " + RelayLog.line(e.getMessage()));
        }
    }

    private static Driver driver(String name, Optional<Path> home) throws IOException {
        List<URL> jars = new ArrayList<>();
        if (home.isPresent()) {
            try (DirectoryStream<Path> files =
                    Files.newDirectoryStream(home.get().resolve("lib/jdbc"), "*.jar")) {
                for (Path jar : files) {
                    jars.add(jar.toUri().toURL());
                }
            }
        }
        try {
            return Class.forName(
                            name, true, new URLClassLoader(jars.toArray(URL[]::new), Database.class.getClassLoader()))
                    .asSubclass(Driver.class)
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException e) {
            throw Failure.configuration("lib/jdbc lacks the driver " + name + "; install FTQueue again");
        }
    }

    @Override
    public Connection getConnection() throws SQLException {
        Kept found = idle.poll();
        Kept kept = found != null ? found : new Kept(connect(), System.nanoTime(), 0);
        return (Connection) Proxy.newProxyInstance(
                Database.class.getClassLoader(), new Class<?>[] {Connection.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("close")) {
                        giveBack(kept);
                        return null;
                    }
                    try {
                        return method.invoke(kept.connection(), arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    private Connection connect() throws SQLException {
        try {
            return refusedWithoutTls
                    ? connectWithoutTls(settings.withoutTls().orElseThrow())
                    : connect(settings.properties());
        } catch (SQLException e) {
            if (String.valueOf(e.getMessage()).contains("ssl not enabled in the server")) {
                return connectWithoutTls(settings.withoutTls().orElseThrow(() -> e));
            }
            Throwable cause = e;
            while (cause.getCause() != null) {
                cause = cause.getCause();
            }
            // The drivers' own words for this name a host and a port.
            throw url.socket().isPresent() && cause instanceof SocketException
                    ? new SQLException(cause.getMessage(), e.getSQLState(), e)
                    : e;
        }
    }

    private Connection connectWithoutTls(Properties properties) throws SQLException {
        refusedWithoutTls = false;
        try {
            return connect(properties);
        } catch (SQLException e) {
            // The class 08 is a failed connection, as during the restart that turns TLS on.
            refusedWithoutTls = !String.valueOf(e.getSQLState()).startsWith("08");
            throw e;
        }
    }

    private Connection connect(Properties properties) throws SQLException {
        Connection connection = driver.connect(url.jdbc(), properties);
        if (connection == null) {
            throw new SQLException("the driver does not accept this URL");
        }
        return connection;
    }

    /** Both drivers close a connection that has failed. */
    private void giveBack(Kept kept) throws SQLException {
        if (closed || kept.connection().isClosed() || System.nanoTime() - kept.openedNanos() > LIFETIME_NANOS) {
            kept.connection().close();
        } else {
            Kept used = new Kept(kept.connection(), kept.openedNanos(), kept.uses() + 1);
            idle.add(used);
            AFTER_IDLE_TIME.execute(() -> {
                if (idle.remove(used)) {
                    close(used);
                }
            });
        }
    }

    private static void close(Kept kept) {
        try {
            kept.connection().close();
        } catch (SQLException broken) {
            // It has no open transaction.
        }
    }

    @Override
    public void close() {
        closed = true;
        for (Kept kept = idle.poll(); kept != null; kept = idle.poll()) {
            close(kept);
        }
    }

    @Override
    public Connection getConnection(String user, String password) throws SQLException {
        throw new SQLFeatureNotSupportedException();
    }

    @Override
    public @Nullable PrintWriter getLogWriter() {
        return null;
    }

    @Override
    public void setLogWriter(PrintWriter out) throws SQLException {
        throw new SQLFeatureNotSupportedException();
    }

    @Override
    public void setLoginTimeout(int seconds) throws SQLException {
        throw new SQLFeatureNotSupportedException();
    }

    @Override
    public int getLoginTimeout() {
        return 0;
    }

    @Override
    public Logger getParentLogger() throws SQLFeatureNotSupportedException {
        throw new SQLFeatureNotSupportedException();
    }

    @Override
    public <T> T unwrap(Class<T> type) throws SQLException {
        throw new SQLFeatureNotSupportedException();
    }

    @Override
    public boolean isWrapperFor(Class<?> type) {
        return false;
    }
}
