package org.ftqueue.spring;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.support.DefaultTransactionDefinition;

/** The isolation level of one worker's once. Spring would ignore the level of a service that joins that transaction. Thread-safe. */
final class OnceIsolation {
    private static final Log LOG = LogFactory.getLog(FtqWorker.class);
    private static final Set<Integer> JOINING =
            Set.of(TransactionDefinition.PROPAGATION_REQUIRED, TransactionDefinition.PROPAGATION_NESTED);

    private final TransactionDefinition definition;
    private final boolean declared;
    private final boolean implied;
    private final UnaryOperator<String> remedy;
    private final AtomicInteger level;
    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    /**
     * Begins with the level of the definition.
     *
     * @param declared whether the user has chosen the definition, so that it holds
     * @param implied whether nothing in the user's code shows that the function is one transaction
     * @param remedy says where the user writes a level
     */
    OnceIsolation(TransactionDefinition definition, boolean declared, boolean implied, UnaryOperator<String> remedy) {
        this.definition = definition;
        this.declared = declared;
        this.implied = implied;
        this.remedy = remedy;
        this.level = new AtomicInteger(definition.getIsolationLevel());
    }

    /** Returns the definition of the next transaction. */
    TransactionDefinition definition() {
        DefaultTransactionDefinition next = new DefaultTransactionDefinition(definition);
        next.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRED);
        next.setIsolationLevel(level.get());
        return next;
    }

    /** Throws {@link IllegalStateException} if the connection's transaction is too weak for this method, and must not commit. Blocks. */
    void check(String method, TransactionDefinition asked, Connection connection) {
        int wanted = asked.getIsolationLevel();
        if (wanted == TransactionDefinition.ISOLATION_DEFAULT || !joins(asked)) {
            return;
        }
        int actual = levelOf(connection);
        if (wanted == actual || (wanted < actual && !keepsSnapshot(actual))) {
            return;
        }
        String name = "Isolation."
                + Stream.of(Isolation.values())
                        .filter(each -> each.value() == wanted)
                        .findAny()
                        .orElseThrow();
        String problem = method + " asks for " + name + ", but joins the weaker transaction of once";
        if (wanted < actual) {
            problem = method + " asks for " + name
                    + ", but joins the stricter transaction of once, where a read after a lock can see old data";
        }
        // A stricter level for the sake of a read would make the writes of parallel jobs fail.
        if (!declared && wanted > actual && !asked.isReadOnly()) {
            level.accumulateAndGet(wanted, Math::max);
            throw new IllegalStateException(
                    problem + "; nothing is committed, and later deliveries to this process use that level; "
                            + remedy.apply(name));
        } else if (logged.add(method)) {
            LOG.warn(problem + "; " + remedy.apply(name) + ". This is logged once");
        }
    }

    /** Returns whether the user has declared this transaction, so that services would join it without once too. */
    boolean isDeclared() {
        return declared;
    }

    /** Returns whether nothing in the user's code shows that the function is one transaction. */
    boolean isImplied() {
        return implied;
    }

    static boolean joins(TransactionDefinition asked) {
        return JOINING.contains(asked.getPropagationBehavior());
    }

    private static boolean keepsSnapshot(int level) {
        return level >= TransactionDefinition.ISOLATION_REPEATABLE_READ;
    }

    private static int levelOf(Connection connection) {
        try {
            return connection.getTransactionIsolation();
        } catch (SQLException e) {
            throw new IllegalStateException("cannot read the isolation level of once: " + e.getMessage(), e);
        }
    }
}
