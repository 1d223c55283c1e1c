package org.ftqueue.it.bench.peer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.util.Set;
import org.ftqueue.it.process.Postgres;

/** One Node.js process with DBOS, on a new PostgreSQL server on loopback. {@code bench steps} downloads its packages. For one thread. */
public final class Dbos implements AutoCloseable {
    /** Its default is 10. */
    private static final int CONNECTIONS = Integer.getInteger("ftq.dbos.connections", 10);

    private final Postgres database = new Postgres();
    private final Process program;

    /** Starts both. The first {@link #run} waits until DBOS has created its tables. */
    public Dbos() throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                        "node",
                        System.getProperty("ftq.repository") + "/integration-tests/target/dbos/steps.mjs",
                        "postgresql://postgres@127.0.0.1:" + database.port() + "/postgres?sslmode=disable",
                        Integer.toString(CONNECTIONS))
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        // Variables could turn on telemetry, or name another database.
        builder.environment().keySet().retainAll(Set.of("PATH"));
        program = builder.start();
    }

    /** Runs workflows, so many at once, whose steps each return this JSON value without blanks. Blocks until all have ended. */
    public void run(int jobs, int atOnce, int steps, String value) {
        try {
            program.outputWriter()
                    .append(jobs + " " + atOnce + " " + steps + " " + value + "\n")
                    .flush();
            String answer = program.inputReader().readLine();
            if (!"done".equals(answer)) {
                throw new IOException(answer == null ? "DBOS has exited" : "DBOS has printed: " + answer);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns how many results of steps the database has. */
    public long storedSteps() throws SQLException {
        return database.number("SELECT count(*) FROM dbos.operation_outputs");
    }

    @Override
    public void close() {
        program.destroyForcibly().onExit().join();
        database.close();
    }
}
