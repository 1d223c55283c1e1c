package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.api.PushOptions.NONE;
import static org.ftqueue.statemachine.queue.PagedQueue.HOUR_MILLIS;
import static org.ftqueue.statemachine.queue.PagedQueue.JOBS;

import java.io.IOException;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ftqueue.api.CallDigest;
import org.ftqueue.api.Checkpoints;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.JobCommand.Checkpoint;
import org.ftqueue.api.JobCommand.RememberedPush;
import org.ftqueue.api.JobCommand.RetryFromStart;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.Pushed;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.QueueCommand.Reject;
import org.ftqueue.api.QueueCommand.Release;
import org.ftqueue.api.QueueCommand.RetryItems;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.queue.PushedCall;
import org.ftqueue.internal.wire.queue.CallOps;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A job remembers its calls until it has a reason to forget them, and a call that it cannot remember is still pushed. */
class RememberedPushTest extends LongJobScenario {
    private static final QueueRef MAIL = QueueRef.of(THEN);

    RememberedPushTest() {
        super(Level.NEWEST);
    }

    private static RememberedPush calling(Lease lease, int number, PushOptions options) {
        return new RememberedPush(lease, new CallDigest(7, number), new Push(MAIL, List.of(Item.of("mail")), options));
    }

    private PushedCall call(Lease lease, int number, PushOptions options) {
        return CallOps.PUSH_REMEMBERED.decodeReply(queue.apply(calling(lease, number, options)));
    }

    private PushedCall call(Lease lease, int number) {
        return call(lease, number, NONE);
    }

    private long mails() {
        return details(MAIL).summary().size();
    }

    private static Arguments end(String name, boolean forgets, BiFunction<Lease, ItemId, List<QueueCommand>> commands) {
        return Arguments.of(name, forgets, commands);
    }

    private static GiveBack later(Lease lease) {
        return new GiveBack(lease, GiveBack.How.UNCOUNTED, 5, "", true);
    }

    static Stream<Arguments> endsOfARun() {
        return Stream.of(
                end("a crash", false, (lease, id) -> List.of()),
                end("a failure", false, (lease, id) -> List.of(new Release(lease, 5))),
                end("a progress", false, (lease, id) -> List.of(Checkpoint.of(lease, HALF))),
                end("a reserved value", false, (lease, id) -> List.of(new Checkpoint(lease, Checkpoints.ONCE, "[]"))),
                end("a retry", false, (lease, id) -> List.of(new Reject(lease), new RetryItems(JOBS, List.of(id)))),
                end("a checkpoint", true, (lease, id) -> List.of(Checkpoint.of(lease, "a", "1"))),
                end("a later retry", true, (lease, id) -> List.of(later(lease))),
                end("the same in a transaction", true, (lease, id) -> List.of(together(later(lease)))),
                end(
                        "a restart of a dead letter",
                        true,
                        (lease, id) -> List.of(new Reject(lease), new RetryFromStart(JOBS, List.of(id)))),
                end(
                        "a restart of a delayed job",
                        true,
                        (lease, id) ->
                                List.of(new Release(lease, HOUR_MILLIS), new RetryFromStart(JOBS, List.of(id)))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("endsOfARun")
    void theNextRunSkipsTheCallUnlessTheJobHasForgottenIt(
            String name, boolean forgets, BiFunction<Lease, ItemId, List<QueueCommand>> commands) {
        ItemId id = push("job", NONE);
        Lease lease = take();
        toDisk();
        PushedCall first = call(lease, 1);
        for (QueueCommand command : commands.apply(lease, id)) {
            toDisk();
            queue.apply(command);
        }
        after(HOUR_MILLIS);
        lease = take();
        toDisk();

        PushedCall second = call(lease, 1);

        ItemId mail = first.pushed().ids().get(0);
        assertThat(first).isEqualTo(new PushedCall(new Pushed(1, List.of(mail)), false, true));
        assertThat(second)
                .isEqualTo(new PushedCall(
                        forgets ? new Pushed(2, List.of(mail.plus(1))) : new Pushed(-1, List.of(mail)),
                        !forgets,
                        true));
        assertThat(mails()).isEqualTo(forgets ? 2 : 1);
    }

    @Test
    void aCallThatCannotBeRememberedIsPushed() {
        push("job", NONE);
        Lease lost = take();
        call(lost, 1);
        after(HOUR_MILLIS);
        Lease lease = take();
        queue.apply(new Push(JOBS, List.of(new byte[Item.MAX_BYTES - 20])));

        assertThat(List.of(call(lost, 1), call(lease, 1, NONE.uniqueBy(Label.of("k"))), call(take(), 1)))
                .noneMatch(call -> call.skipped() || call.remembered());
        assertThat(mails()).isEqualTo(4);
    }

    @Test
    void aMissingChunkHoldsNoCallUp() {
        push("job", NONE);
        Lease lease = take();
        loseAllChunks();

        assertThat(call(lease, 1).remembered()).isFalse();
        assertThat(mails()).isOne();
    }

    @Test
    void aRefusedPushIsNotRememberedAndASkippedOneNeedsNoSpace() throws IOException {
        push("job", NONE);
        Lease lease = take();

        assertRejected(calling(lease, 1, MEMBER), Reason.NO_SUCH_BATCH, "no batch");
        assertThat(queue.claims(calling(lease, 1, NONE))).isNotEmpty();
        assertThat(call(lease, 1).skipped()).isFalse();
        assertThat(queue.claims(calling(lease, 1, NONE))).isEmpty();
    }

    @Test
    void theLastOf2000CallsIsRememberedBesideTheLargestCheckpointAndNoReplyShowsThem() {
        ItemId id = push("job", NONE.withAttribute("a", "b"));
        Lease lease = take();
        String value = json(Checkpoints.MAX_BYTES - 4);
        save(lease, "a", value);

        assertThat(IntStream.rangeClosed(0, 2_000)
                        .filter(number -> !call(lease, number).remembered()))
                .containsExactly(2_000);
        assertThat(report(lease)).isTrue();
        queue.apply(new Release(lease, 0));
        toDisk();
        QueuedItem listed = items(JOBS, ItemFilter.ALL).get(0);
        QueuedItem shown = status(id);
        var taken = deliver(JOBS);

        assertThat(List.of(listed, shown, taken.item())).allSatisfy(item -> {
            assertThat(item.saved().all()).containsOnlyKeys("a", Checkpoints.PROGRESS);
            assertThat(item.attributes().values()).containsOnlyKeys("a");
            assertThat(item.body()).isEqualTo(Item.of("job"));
        });
        assertThat(call(taken.lease(), 1_999).skipped()).isTrue();
        assertThat(call(taken.lease(), 2_000).skipped()).isFalse();
    }

    @Test
    void callsGiveWayToAReservedCheckpointBesideALargeBody() {
        queue.apply(new Push(JOBS, List.of(new byte[Item.MAX_BYTES - 50])));
        Lease lease = take();
        assertThat(call(lease, 1).remembered()).isTrue();

        queue.apply(new Checkpoint(lease, Checkpoints.ONCE, "[]"));

        assertThat(call(lease, 1).skipped()).isFalse();
    }
}
