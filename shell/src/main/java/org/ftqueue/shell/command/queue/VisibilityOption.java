package org.ftqueue.shell.command.queue;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.internal.wire.queue.SqsOps;
import org.ftqueue.records.VisibilityTimeout;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.PartialWork;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;

/** Reads, sets and shows the {@link VisibilityTimeout} of a queue. */
final class VisibilityOption {
    private VisibilityOption() {}

    /** @throws Failure if SQS has no such timeout */
    static VisibilityTimeout of(Duration typed) {
        if (typed.toMillisPart() != 0 || typed.toSeconds() > SqsCommands.MAX_VISIBILITY_SECONDS) {
            throw Failure.usage("--visibility-timeout is whole seconds from 0s to 12h, not " + Durations.format(typed));
        }
        return new VisibilityTimeout(Long.toString(typed.toSeconds()));
    }

    /** Reads that of a queue; {@code read} runs a query. */
    static VisibilityTimeout read(QueueDescriptions.Described queue, Function<Query, Operations.Done> read) {
        Operations.Done done =
                read.apply(new SqsCommands.SqsDescribe(queue.details().summary().label()));
        return VisibilityTimeout.of(SqsOps.DESCRIBE.decodeReply(done.applied().reply()));
    }

    /** Sets it, then sends a second change. Only the second can be asked about with {@code --request-id}. */
    static Operations.Done setBefore(VisibilityTimeout timeout, QueueCommand second, Label queue, Invocation shell) {
        PartialWork work = new PartialWork(shell);
        Operations operations = work.operations();
        AtomicBoolean isSet = new AtomicBoolean();
        return work.run(failure -> position(failure, isSet.get()), () -> {
            operations.changeAnew(timeout.commandFor(queue));
            isSet.set(true);
            return operations.change(second);
        });
    }

    private static Failure position(Failure failure, boolean isSet) {
        if (isSet) {
            return PartialWork.repeatable(failure, "the visibility timeout was set");
        }
        return failure.isDefinite()
                ? failure
                : PartialWork.repeatable(failure, "only the visibility timeout may have been set");
    }

    /** Returns its column, which a table has only if it was set. */
    static Field field(VisibilityTimeout timeout) {
        String name = VisibilityTimeout.ROW.name();
        Column column = timeout.seconds().isEmpty() ? Column.onlyData(name) : Column.notPlain(name);
        return new Field(column.titled(VisibilityTimeout.ROW.title()).rank(1), new Cell.Millis(timeout.millis()));
    }
}
