package org.ftqueue.internal.wire.queue;

import static org.ftqueue.internal.wire.queue.Growth.Kind.KEEPS;
import static org.ftqueue.internal.wire.queue.Growth.always;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;
import org.jspecify.annotations.Nullable;

/** Collects the rows of one table while its class is initialized. */
final class Rows {
    static final Function<byte[], Long> NUMBER = QueueReplies::decodeNumber;
    static final Function<byte[], Void> NOTHING = Rows::nothing;

    private final List<Op<?, ?>> all = new ArrayList<>();

    private static @Nullable Void nothing(byte[] reply) {
        return null;
    }

    <C extends QueueCommand, R> Op<C, R> command(
            Op.Id id,
            Class<C> type,
            BiConsumer<WireWriter, C> write,
            Function<WireReader, C> read,
            Function<byte[], R> reply,
            Function<C, Growth> growth,
            Op.Text<C> text) {
        return add(new Op<>(id, type, write, read, reply, growth, text));
    }

    <Q extends Query, R> Op<Q, R> query(
            Op.Id id,
            Class<Q> type,
            BiConsumer<WireWriter, Q> write,
            Function<WireReader, Q> read,
            Function<byte[], R> reply) {
        return add(new Op<>(id, type, write, read, reply, always(KEEPS, 0), (query, payload) -> ""));
    }

    <C, R> Op<C, R> add(Op<C, R> op) {
        all.add(op);
        return op;
    }

    /** Returns the rows in the order of their declaration. */
    List<Op<?, ?>> all() {
        return List.copyOf(all);
    }
}
