package org.ftqueue.spring;

import java.sql.Connection;
import java.sql.Savepoint;
import javax.sql.DataSource;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkerFaultException;
import org.ftqueue.internal.worker.JobRun;
import org.ftqueue.outbox.once.OnceTransactions;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Runs the once of a job in a transaction of Spring, which JdbcTemplate, JPA and the outbox join. Confined to the job's thread. */
record SpringTransactions(
        PlatformTransactionManager manager, OnceIsolation isolation, DataSource database, WorkItem item)
        implements OnceTransactions {
    @Override
    public void commit(Steps steps) throws Exception {
        RunningJob.holdingOnce(() -> run(steps));
    }

    private void run(Steps steps) throws Exception {
        if (OpenTransactions.of(database).isPresent()) {
            if (JobRun.of(item).policy().commitsAreShared()) {
                throw new IllegalStateException(
                        "once commits a transaction of its own, but this thread has one open; call it outside that");
            }
            atSavepoint(steps);
            return;
        }
        TransactionStatus transaction = manager.getTransaction(isolation.definition());
        try {
            Connection connection = connection();
            OnceAttempts attempts = new OnceAttempts(
                    item,
                    transaction,
                    manager instanceof DataSourceTransactionManager jdbc && jdbc.isNestedTransactionAllowed(),
                    isolation,
                    connection,
                    database);
            TransactionSynchronizationManager.registerSynchronization(attempts);
            try {
                new OnceCommit(steps, connection).work(transaction);
            } catch (Exception thrown) {
                attempts.throwIfRefused();
                throw thrown;
            }
            attempts.throwIfFailed();
            attempts.throwIfRollbackOnly();
        } catch (Exception | Error failure) {
            try {
                manager.rollback(transaction);
            } catch (RuntimeException broken) {
                failure.addSuppressed(broken);
            }
            throw failure;
        }
        manager.commit(transaction);
    }

    /** Leaves the commit to the owner of the open transaction, which may roll everything back. */
    private void atSavepoint(Steps steps) throws Exception {
        Connection connection = connection();
        Savepoint start = connection.setSavepoint();
        try {
            steps.work(connection);
            steps.beforeCommit(connection);
        } catch (Exception | Error failure) {
            connection.rollback(start);
            throw failure;
        }
        steps.afterCommit(connection);
    }

    private Connection connection() {
        return OpenTransactions.of(database)
                .orElseThrow(() ->
                        new WorkerFaultException("the method's transaction manager holds no transaction of the primary"
                                + " DataSource, which once needs; for another database, call Once.run"))
                .getConnection();
    }

    /** Without once, the switch of a service would have ended with that service. */
    @Override
    public void checkSwitch() {
        if (isolation.isImplied()) {
            throw new IllegalStateException(
                    "a method with once = true and no @Transactional has switched schemas, which would"
                            + " last for its later services and pushes too; nothing is committed. Call FtqTemplate.once around the"
                            + " service that switches, or add @Transactional if all of the method belongs in that schema");
        }
    }

    /** In the transaction of a test, once has only a savepoint. */
    @Override
    public boolean isCurrent() {
        return AfterCommit.inTransaction() && (OnceCommit.ownsThisTransaction() || !RunningJob.inOwnTransaction());
    }

    @Override
    public DataSource target(DataSource routing) {
        return Routing.targetOf(routing).orElse(routing);
    }

    @Override
    public boolean gatesResults() {
        return true;
    }
}
