package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.api.PushOptions.NONE;
import static org.ftqueue.statemachine.queue.PagedQueue.HOUR_MILLIS;
import static org.ftqueue.statemachine.queue.PagedQueue.JOBS;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.JobCommand.Cancel;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Acknowledge;
import org.ftqueue.api.QueueCommand.Configure;
import org.ftqueue.api.QueueCommand.DeleteItems;
import org.ftqueue.api.QueueCommand.Destroy;
import org.ftqueue.api.QueueCommand.OpenBatch;
import org.ftqueue.api.QueueCommand.Pop;
import org.ftqueue.api.QueueCommand.Purge;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.QueueCommand.PushForIds;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueCommand.Reject;
import org.ftqueue.api.QueueCommand.SetOptions;
import org.ftqueue.api.QueueCommand.SkipLost;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Reason;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.internal.wire.queue.ItemOps;
import org.ftqueue.internal.wire.queue.JobOps;
import org.ftqueue.internal.wire.queue.ManagementOps;
import org.ftqueue.internal.wire.queue.Op;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.statemachine.Rig;
import org.ftqueue.statemachine.machine.StateMachine;
import org.junit.jupiter.params.provider.Arguments;

/** The verbs of tests that follow jobs to their end, on the queues {@code jobs} and {@code then}. */
abstract class JobScenario {
    static final Label THEN = Label.of("then");
    static final Label BATCH = Label.of("b");
    static final PushOptions MEMBER = NONE.inBatch(BATCH);

    final PagedQueue queue;

    JobScenario() {
        this(Level.NEWEST);
    }

    JobScenario(Level level) {
        queue = new PagedQueue(level);
        queue.machine.entryBegins(0, 1, RandomCommands.FIRST_DAY_MILLIS);
        queue.apply(Rig.create("then"));
    }

    static Push pushing(String body, PushOptions options) {
        return new Push(JOBS, List.of(Item.of(body)), options);
    }

    ItemId push(String body, PushOptions options) {
        return ItemCodec.decodePushed(queue.apply(new PushForIds(pushing(body, options))))
                .ids()
                .get(0);
    }

    Lease take() {
        return queue.take(1).get(0).lease();
    }

    /** Returns a batch of the kind that every level has. */
    static BatchDefinition batch(String name) {
        return new BatchDefinition(Label.of(name), THEN, Item.of("after")).withAlways();
    }

    void open() {
        queue.apply(new OpenBatch(batch("b")));
    }

    void after(long millis) {
        queue.nowNanos += TimeUnit.MILLISECONDS.toNanos(millis);
        queue.runUntilQuiet();
        queue.machine.timePasses(queue.nowNanos);
    }

    /** Moves all items to disk, and restarts from a snapshot. */
    void toDisk() {
        spillAll();
        queue.restart();
    }

    private void spillAll() {
        queue.order(queue.machine.backlog().view().spills(Long.MAX_VALUE, 64 << 20, 64, id -> 0, id -> false));
    }

    Outcome read(Query query) {
        StateMachine.Reading reading = queue.machine.read(Position.NONE, QueueOps.encode(query));
        return reading instanceof StateMachine.Reading.Later later
                ? later.evaluation().get()
                : ((StateMachine.Reading.Now) reading).outcome();
    }

    <Q extends Query, R> R read(Op<Q, R> op, Q query) {
        Outcome outcome = read(query);
        assertThat(outcome).isInstanceOf(Outcome.Applied.class);
        return op.decodeReply(((Outcome.Applied) outcome).reply());
    }

    QueuedItem status(ItemId id) {
        return read(JobOps.STATUS, new Query.Status(JOBS, id));
    }

    QueueDetails details(QueueRef ref) {
        return read(ManagementOps.DESCRIBE, new Query.Describe(ref));
    }

    BatchInfo show() {
        return read(JobOps.SHOW_BATCH, new Query.ShowBatch(BATCH));
    }

    List<QueuedItem> items(QueueRef ref, ItemFilter filter) {
        List<QueuedItem> all = new ArrayList<>();
        Optional<ItemPage.Cursor> from = Optional.empty();
        do {
            ItemPage page = read(ItemOps.ITEMS, new Query.Items(ref, filter, from, 2, 100));
            all.addAll(page.items());
            from = page.next();
        } while (from.isPresent());
        return all;
    }

    /** Returns the attributes of each follow-up. */
    List<String> followUps() {
        return items(QueueRef.of(THEN), ItemFilter.ALL).stream()
                .map(item -> item.attributes().values().toString())
                .toList();
    }

    /** Asserts one line, and that nothing has changed. */
    void assertRejected(QueueCommand command, Reason reason, String words) throws IOException {
        byte[] before = QueueModelTest.write(queue.machine.freeze());
        assertRejected(queue.ask(command), reason, words);
        assertThat(Arrays.equals(QueueModelTest.write(queue.machine.freeze()), before))
                .isTrue();
    }

    static void assertRejected(Outcome outcome, Reason reason, String words) {
        assertThat(outcome).isInstanceOfSatisfying(Outcome.Rejected.class, refusal -> {
            assertThat(refusal.reason()).isEqualTo(reason);
            assertThat(refusal.hint()).contains(words).hasLineCount(1);
        });
    }

    /** The ways in which the only item leaves {@code jobs}. It must have a time to live of an hour, if it is to expire. */
    enum Exit {
        ACK,
        POP,
        REJECT,
        EXHAUST,
        DELETE,
        CANCEL,
        PURGE,
        EXPIRE,
        DROP,
        RETENTION,
        DESTROY,
        SKIP_LOST;

        PushOptions options(PushOptions others) {
            return this == EXPIRE || this == DROP ? others.expiringAfter(HOUR_MILLIS) : others;
        }
    }

    void leave(Exit exit, ItemId id) {
        switch (exit) {
            case ACK -> queue.apply(new Acknowledge(take()));
            case POP -> queue.apply(new Pop(JOBS, 1, false));
            case REJECT -> queue.apply(new Reject(take()));
            case EXHAUST -> {
                queue.apply(new SetOptions(JOBS, new QueueOptions(1, Optional.empty())));
                take();
                after(HOUR_MILLIS);
            }
            case DELETE -> queue.apply(new DeleteItems(JOBS, List.of(id)));
            case CANCEL -> queue.apply(new Cancel(JOBS, List.of(id)));
            case PURGE -> queue.apply(new Purge(JOBS));
            case EXPIRE, DROP -> {
                queue.apply(new Configure(
                        JOBS,
                        Optional.empty(),
                        Optional.of(exit == Exit.DROP),
                        OptionalLong.empty(),
                        OptionalLong.empty()));
                after(HOUR_MILLIS);
            }
            case RETENTION -> {
                queue.apply(new SqsCommands.SqsSetQueue(
                        Label.of("jobs"),
                        "",
                        false,
                        Map.of("MessageRetentionPeriod", "60"),
                        Optional.empty(),
                        Map.of(),
                        List.of()));
                after(1);
                after(HOUR_MILLIS);
            }
            case DESTROY -> queue.apply(new Destroy(JOBS, false));
            case SKIP_LOST -> {
                spillAll();
                queue.chunks.damaged.addAll(queue.chunks.stored.keySet());
                assertThat(queue.hint()).contains("stalled");
                queue.apply(new SkipLost(JOBS));
            }
        }
    }

    /** Each exit, from the heap and from disk. */
    static Stream<Arguments> exits() {
        return Stream.of(Exit.values()).flatMap(exit -> Stream.of(Arguments.of(exit, false), Arguments.of(exit, true)));
    }
}
