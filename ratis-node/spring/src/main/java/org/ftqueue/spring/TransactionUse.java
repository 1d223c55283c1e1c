package org.ftqueue.spring;

import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.springframework.jdbc.datasource.ConnectionHandle;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.SimpleConnectionHandle;
import org.springframework.transaction.support.ResourceHolderSupport;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Notices whether code uses this thread's transaction: by JPA, by JDBC under JPA, by a push or by an event. Confined to that thread. */
final class TransactionUse implements AutoCloseable {
    private final int callbacks =
            TransactionSynchronizationManager.getSynchronizations().size();
    private final List<ResourceHolderSupport> counted = new ArrayList<>();
    private final List<Runnable> atClose = new ArrayList<>();
    private boolean connected;

    TransactionUse() {
        Map.copyOf(TransactionSynchronizationManager.getResourceMap()).forEach((key, resource) -> {
            if (resource instanceof ConnectionHolder holder) {
                ConnectionHandle handle = holder.getConnectionHandle();
                // A manager for plain JDBC keeps the state of its transaction in its holder, so that one must stay.
                if (handle != null && !(handle instanceof SimpleConnectionHandle)) {
                    watch(key, holder);
                }
            } else if (resource instanceof ResourceHolderSupport holder
                    && holder.getClass().getName().startsWith("org.springframework.orm.")) {
                count(holder);
            }
        });
    }

    boolean hasOccurred() {
        return connected
                || counted.stream().anyMatch(ResourceHolderSupport::isOpen)
                || callbacks
                        != TransactionSynchronizationManager.getSynchronizations()
                                .size();
    }

    /** Each call of an entity manager requests its holder, and none releases it. */
    private void count(ResourceHolderSupport holder) {
        if (holder.isOpen()) {
            atClose.add(holder::requested);
        }
        while (holder.isOpen()) {
            holder.released();
        }
        counted.add(holder);
    }

    private void watch(Object key, ConnectionHolder holder) {
        ConnectionHolder watching = new ConnectionHolder(() -> connectionOf(holder));
        if (holder.hasTimeout()) {
            watching.setTimeoutInMillis(holder.getTimeToLiveInMillis());
        }
        rebind(key, watching);
        atClose.add(() -> rebind(key, holder));
    }

    private Connection connectionOf(ConnectionHolder holder) {
        connected = true;
        return holder.getConnection();
    }

    private static void rebind(Object key, ConnectionHolder holder) {
        TransactionSynchronizationManager.unbindResource(key);
        TransactionSynchronizationManager.bindResource(key, holder);
    }

    @Override
    public void close() {
        atClose.forEach(Runnable::run);
    }
}
