package org.ftqueue.shell.command.queue;

import java.util.Optional;
import java.util.OptionalInt;
import org.ftqueue.api.Pushed;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.wire.queue.PushOps;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Format;

/** Sends the steps of one push. It asks for the ids of the items if they will be printed. For one thread. */
final class PushRequests {
    private final Operations operations;
    private final Format format;
    private final PushedIds ids = new PushedIds();
    private boolean asksAgain;
    private boolean withIds;
    private long ready;

    private record Sent(Operations.Done done, boolean hasIds) {}

    /** @param unique whether the push has a unique key; a duplicate names the waiting item in every format */
    PushRequests(Invocation shell, Operations operations, boolean unique) {
        this.operations = operations;
        this.format = shell.output().format();
        this.asksAgain = shell.options().requestId().isPresent();
        this.withIds = unique || format == Format.JSON || format == Format.TABLE;
    }

    private boolean fits(QueueCommand command) {
        OptionalInt limit = operations.frameLimit();
        return limit.isEmpty() || QueueOps.encode(command).length <= limit.getAsInt();
    }

    /** Sends one step and blocks until it is answered. The first is the one that {@code --request-id} names. */
    Operations.Done send(QueueCommand.Push push) {
        var forIds = new QueueCommand.PushForIds(push);
        // Asking for ids takes a byte, which the largest item of a sequencer group does not leave.
        withIds = withIds && fits(forIds);
        Sent sent = asksAgain ? askAgain(forIds) : new Sent(operations.changeAnew(withIds ? forIds : push), withIds);
        asksAgain = false;
        withIds &= sent.hasIds();
        if (sent.hasIds()) {
            Pushed pushed =
                    PushOps.PUSH_FOR_IDS.decodeReply(sent.done().applied().reply());
            ready = pushed.ready();
            ids.add(pushed.ids());
        } else {
            ready = sent.done().number();
        }
        return sent.done();
    }

    /** The first attempt may have had another output format, and the cluster rejects other bytes under its number. */
    private Sent askAgain(QueueCommand.PushForIds forIds) {
        try {
            return new Sent(operations.change(withIds ? forIds : forIds.push()), withIds);
        } catch (Failure failure) {
            if (!failure.isRejected(Reason.REQUEST_ID_REUSED)) {
                throw failure;
            }
            return new Sent(operations.change(withIds ? forIds.push() : forIds), !withIds);
        }
    }

    /** Returns the ready items of the queue after the last step, or {@link QueueCommand#STORED_BEFORE}. */
    long ready() {
        return ready;
    }

    /** Returns the only id, or the first and the last; empty unless every step returned its ids. */
    Optional<String> briefIds() {
        return ids.brief().filter(any -> withIds);
    }

    /** Returns the ids of all steps; null in JSON unless every step returned them. */
    Field ids() {
        Optional<String> brief = briefIds();
        return format != Format.JSON && brief.isPresent()
                ? Field.notPlain("ids", brief)
                : Field.onlyJson("ids", withIds ? new Cell.Sequence(ids) : Cell.ABSENT);
    }
}
