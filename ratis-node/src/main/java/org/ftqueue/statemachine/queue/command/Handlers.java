package org.ftqueue.statemachine.queue.command;

import java.util.List;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.statemachine.access.Permissions;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.wire.queue.QueueOps;
import org.jspecify.annotations.Nullable;

/** Finds the {@link Handler} of each row of {@link QueueOps}, and runs it. */
public final class Handlers {
    private final @Nullable Handler<?>[] byOpcode = new Handler<?>[256];
    private final QueueTable queues;

    public Handlers(QueueTable queues) {
        this.queues = queues;
    }

    /**
     * Sets all handlers; to be called once.
     *
     * @throws IllegalStateException unless every row has exactly one
     */
    public void set(List<List<Handler<?>>> groups) {
        for (Handler<?> handler : groups.stream().flatMap(List::stream).toList()) {
            if (byOpcode[handler.op().opcode()] != null) {
                throw new IllegalStateException("the queue operation " + handler.op() + " has two handlers");
            }
            byOpcode[handler.op().opcode()] = handler;
        }
        QueueOps.all().forEach(op -> of(op.opcode()));
    }

    /** Returns the handler of a command. */
    public Handler<?> of(QueueCommand command) {
        return of(QueueOps.of(command).opcode());
    }

    /** Returns the handler of bytes that were decoded without an error. */
    public Handler<?> of(byte[] operation) {
        return of(operation[0] & 0xFF);
    }

    private Handler<?> of(int opcode) {
        Handler<?> handler = byOpcode[opcode];
        if (handler == null) {
            throw new IllegalStateException("the queue operation with opcode " + opcode + " has no handler");
        }
        return handler;
    }

    /** Applies an operation if the caller may do it. */
    public Result run(Handler<?> handler, Handler.Call call, Object operation) {
        Result denial = denial(handler, call.caller(), operation);
        return denial == null ? handler.apply(call, operation) : denial;
    }

    /** Applies a command as a part of another one, whose rights were checked. */
    public Result apply(Handler.Call call, QueueCommand part) {
        return of(part).apply(call, part);
    }

    /** Returns null if the caller may do it. */
    public Result.@Nullable Rejected denial(Handler<?> handler, Permissions caller, Object operation) {
        if (caller.isAdmin()) {
            return null;
        }
        QueueAccess access = new QueueAccess(queues, caller);
        return access.denial(handler.lacking(access, operation));
    }
}
