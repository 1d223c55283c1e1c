package org.ftqueue.it.once;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import javax.sql.DataSource;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.outbox.Once;
import org.sqlite.SQLiteDataSource;

/**
 * A worker that crashes between a commit and its push, or finishes jobs without repeating that call. {@code integration-tests/fixtures}
 * runs this source file on the libraries of a release, so it uses no other class of the tests.
 */
final class OwingWorker {
    /** Makes the cleanup run each second. */
    private static final Duration SHORT_KEEP = Duration.ofSeconds(1);

    private OwingWorker() {}

    /** The arguments are an SQLite file, {@code crash} or {@code finish}, and the queues. */
    public static void main(String[] arguments) throws SQLException {
        SQLiteDataSource database = new SQLiteDataSource();
        database.setUrl("jdbc:sqlite:" + arguments[0]);
        Once.createTable(database);
        String[] queues = Arrays.copyOfRange(arguments, 2, arguments.length);
        try (FtqClient client = FtqClient.connect()) {
            client.work(WorkOptions.of(queues).withName("worker").withLease(Duration.ofSeconds(5)), item -> {
                        if (arguments[1].equals("crash")) {
                            crash(database, item, queues[0] + ".receipts");
                        } else {
                            Once.in(database).withKeep(SHORT_KEEP).run(item, "other", connection -> null);
                        }
                    })
                    .run();
        }
    }

    private static void crash(DataSource database, WorkItem item, String receipts) throws Exception {
        Once.run(database, item, "first", connection -> {
            item.push(receipts, "sent");
            return null;
        });
        item.checkpoint("part", "1");
        Once.run(database, item, "second", connection -> {
            item.push(receipts, "unsent");
            return null;
        });
        Runtime.getRuntime().halt(0);
    }
}
