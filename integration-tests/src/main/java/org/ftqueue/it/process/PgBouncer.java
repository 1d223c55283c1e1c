package org.ftqueue.it.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/**
 * Debian's PgBouncer on loopback, in transaction mode. It resets the server's session after each transaction, so a client that relies on
 * its session fails every time, and not only under load. For one thread.
 */
public final class PgBouncer implements PostgresEndpoint {
    private static final Path PROGRAM = Path.of("/usr/sbin/pgbouncer");

    private final Path directory;
    private final int port = FreePorts.take(1).remove();
    private Process pooler;

    /** Returns when all databases of the server can be reached. Closing it leaves the server running. */
    public PgBouncer(Postgres server) throws IOException {
        if (!Files.isExecutable(PROGRAM)) {
            throw new IOException("there is no " + PROGRAM + "; install Debian's package pgbouncer");
        }
        directory = Files.createTempDirectory("ftq-pgbouncer");
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.writeString(directory.resolve("pgbouncer.ini"), """
                [databases]
                * = host=127.0.0.1 port=%d user=postgres
                [pgbouncer]
                listen_addr = 127.0.0.1
                listen_port = %d
                unix_socket_dir =
                auth_type = any
                pool_mode = transaction
                server_reset_query_always = 1
                """.formatted(server.port(), port));
        pooler = start();
    }

    private Process start() throws IOException {
        List<String> command = Postgres.launcher();
        command.addAll(List.of(PROGRAM.toString(), "pgbouncer.ini"));
        return DatabaseProcess.start(command, directory, () -> number("SELECT 1"));
    }

    @Override
    public int port() {
        return port;
    }

    @Override
    public void killAndRestart() throws IOException {
        pooler.destroyForcibly().onExit().join();
        pooler = start();
    }

    @Override
    public void close() {
        pooler.destroyForcibly().onExit().join();
        FileTree.delete(directory);
    }
}
