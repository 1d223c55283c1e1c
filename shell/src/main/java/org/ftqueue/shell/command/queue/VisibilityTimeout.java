package org.ftqueue.shell.command.queue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.SqsAttribute;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.queue.SqsReplies;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.internal.wire.queue.OptionRow;
import org.ftqueue.internal.wire.queue.SqsOps;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.PartialWork;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;

/**
 * The lease of an SQS receive that names none. It is stored among the queue's SQS attributes, so it has its own requests.
 *
 * @param seconds as the attribute is stored; empty for the default
 */
public record VisibilityTimeout(String seconds) {
    private static final SqsAttribute ATTRIBUTE = SqsAttribute.VISIBILITY_TIMEOUT;

    /** That of a new queue. */
    public static final VisibilityTimeout DEFAULT = new VisibilityTimeout("");

    /** Its row beside those of the {@link SettingTable}. It has no tag. */
    public static final OptionRow ROW = new OptionRow(
            0,
            Level.THIRD,
            "visibilityTimeoutMillis",
            "visibility",
            OptionRow.Kind.MILLIS,
            SqsCommands.MAX_VISIBILITY_SECONDS * 1_000L,
            List.of(new OptionRow.Flag("--visibility-timeout", VisibilityTimeout.HELP)));

    static final String HELP =
            "Lease for SQS programs that name none in a receive, up to 12h (default for a new queue: 30s).";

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
        return of(SqsOps.DESCRIBE.decodeReply(done.applied().reply()));
    }

    /** Returns that of a described queue. */
    public static VisibilityTimeout of(SqsReplies.Description queue) {
        return new VisibilityTimeout(queue.definition().attributes().getOrDefault(ATTRIBUTE.title(), ""));
    }

    /** Returns the timeout of so many milliseconds, which must be whole seconds. The default is not stored. */
    public static VisibilityTimeout ofMillis(long millis) {
        return millis == DEFAULT.millis() ? DEFAULT : of(Duration.ofMillis(millis));
    }

    /** Returns its length, also if it is the default. */
    public long millis() {
        return Long.parseLong(seconds.isEmpty() ? ATTRIBUTE.in(Map.of()) : seconds) * 1_000;
    }

    /** Returns the command that sets it and nothing else. */
    public QueueCommand commandFor(Label queue) {
        return new SqsCommands.SqsSetQueue(
                queue, "", false, Map.of(ATTRIBUTE.title(), seconds), Optional.empty(), Map.of(), List.of());
    }

    /** Sets it, then sends a second change. Only the second can be asked about with {@code --request-id}. */
    Operations.Done setBefore(QueueCommand second, Label queue, Invocation shell) {
        PartialWork work = new PartialWork(shell);
        Operations operations = work.operations();
        AtomicBoolean isSet = new AtomicBoolean();
        return work.run(failure -> position(failure, isSet.get()), () -> {
            operations.changeAnew(commandFor(queue));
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
    Field field() {
        String name = ROW.name();
        Column column = seconds.isEmpty() ? Column.onlyData(name) : Column.notPlain(name);
        return new Field(column.titled(ROW.title()).rank(1), new Cell.Millis(millis()));
    }
}
