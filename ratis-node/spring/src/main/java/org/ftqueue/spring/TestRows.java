package org.ftqueue.spring;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Pushed;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.client.FtqClient;
import org.ftqueue.outbox.relay.Relay;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.test.context.transaction.TestTransaction;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * The rows that the transaction of a {@code @Transactional} test has added to the outbox. It never commits, so they go to the test kit when
 * the test looks there, and leave it with the rollback. Confined to the test's thread.
 */
final class TestRows implements TransactionSynchronization {
    private static final boolean HAS_TEST_CONTEXT = ClassUtils.isPresent(
            "org.springframework.test.context.transaction.TestTransaction", TestRows.class.getClassLoader());

    private final ConnectionHolder transaction;
    private final FtqClient client;
    private final List<Row> rows = new ArrayList<>();
    private final List<QueueCommand> undoing = new ArrayList<>();

    private record Row(Relay relay, long token, QueueCommand command) {}

    private TestRows(ConnectionHolder transaction, FtqClient client) {
        this.transaction = transaction;
        this.client = client;
    }

    /** Notes a row that was inserted in this thread's transaction, if a test has begun one. */
    static void add(ConnectionHolder transaction, FtqClient client, Relay relay, long token, QueueCommand command) {
        if (HAS_TEST_CONTEXT && TestTransaction.isActive()) {
            TestRows own = ofThisThread().orElseGet(() -> new TestRows(transaction, client));
            TransactionSynchronizationManager.registerSynchronization(own);
            own.rows.add(new Row(relay, token, command));
        }
    }

    /** Moves the rows of this thread's transaction to the test kit, unless the application has rolled them back. Blocks. */
    static void show() {
        ofThisThread().filter(own -> !own.transaction.isRollbackOnly()).ifPresent(TestRows::move);
    }

    private static Optional<TestRows> ofThisThread() {
        return TransactionSynchronizationManager.isSynchronizationActive()
                ? TransactionSynchronizationManager.getSynchronizations().stream()
                        .filter(TestRows.class::isInstance)
                        .map(TestRows.class::cast)
                        .findFirst()
                : Optional.empty();
    }

    private void move() {
        Connection connection = transaction.getConnection();
        while (!rows.isEmpty()) {
            Row row = rows.remove(0);
            try {
                if (row.relay().withdraw(connection, row.token())) {
                    execute(row.command());
                }
            } catch (SQLException e) {
                throw SpringOutbox.translated(e);
            }
        }
    }

    private void execute(QueueCommand command) {
        if (command instanceof QueueCommand.Push push) {
            Pushed pushed = Blocking.get(client.pushForIds(push.queue(), push.items(), push.options()));
            if (pushed.ready() != QueueCommand.STORED_BEFORE) {
                undoing.add(new QueueCommand.DeleteItems(push.queue(), pushed.ids()));
            }
        } else if (command instanceof QueueCommand.OpenBatch open) {
            Blocking.get(client.batches().open(open.batch()));
            // Deleting its members first would push its follow-up.
            undoing.add(0, new QueueCommand.RemoveBatch(open.batch().name()));
        } else {
            Blocking.get(client.batches().close(((QueueCommand.CloseBatch) command).name()));
        }
    }

    @Override
    public void afterCompletion(int status) {
        if (status != STATUS_COMMITTED) {
            undoing.forEach(command -> client.submit(command).join());
        }
    }
}
