package org.ftqueue.edge;

import java.util.Optional;
import java.util.function.Consumer;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.internal.env.Connection;

/** The access key of one connection, from when it is shown until it ends. Confined to the connection's thread. */
public final class ShownKey {
    /** What a caller is told who has neither a certificate nor a key. */
    public static final String MISSING =
            "this port requires a certificate or an access key, and the caller presented neither";

    private final KeyCheck keys;
    private final Connection connection;
    private Runnable release = () -> {};
    private boolean closed;

    public ShownKey(KeyCheck keys, Connection connection) {
        this.keys = keys;
        this.connection = connection;
    }

    /**
     * Finds out whose key it is.
     *
     * @param known   gets that, at once if this node knows it
     * @param refused gets why the key is good for nothing, now or later; the connection is to be closed
     */
    public void show(String text, Consumer<Origin> known, Consumer<RejectedException> refused) {
        Consumer<RejectedException> end = why -> {
            keys.refused(Origin.of(connection), why);
            refused.accept(why);
        };
        keys.holder(text, connection.caller())
                .whenComplete((holder, failure) -> onThread(() -> {
                    if (closed) {
                        return;
                    }
                    Optional<String> tooMany = failure == null ? connection.countFor(holder.name()) : Optional.empty();
                    if (tooMany.isPresent()) {
                        end.accept(new RejectedException(Reason.ACCESS_DENIED, tooMany.get()));
                    } else if (failure == null) {
                        connection.identified();
                        hold(holder, end);
                        known.accept(Origin.of(connection).as(holder));
                    } else {
                        end.accept((RejectedException) failure);
                    }
                }));
    }

    private void hold(Identity holder, Consumer<RejectedException> refused) {
        release.run();
        release = keys.hold(
                holder,
                why -> onThread(() -> {
                    if (!closed) {
                        refused.accept(new RejectedException(Reason.ACCESS_DENIED, why));
                    }
                }));
    }

    private void onThread(Runnable task) {
        if (connection.thread().isCurrent()) {
            task.run();
        } else {
            connection.thread().execute(task);
        }
    }

    /** With the connection. */
    public void close() {
        closed = true;
        release.run();
    }
}
