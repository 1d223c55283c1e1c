package org.ftqueue.statemachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.statemachine.ItemRig.JOBS;
import static org.ftqueue.statemachine.ItemRig.queue;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.AccessRules;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.Label;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.Machine;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Pop;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.QueueCommand.Take;
import org.ftqueue.api.QueueCommand.Transaction;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.Right;
import org.ftqueue.api.Rights;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.AccessCodec;
import org.ftqueue.internal.wire.queue.DeliveryOps;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A request beyond a fixed limit is rejected and changes nothing, and the remedy in its hint works. */
class RequestLimitsTest {
    private static final long HOUR_MILLIS = Duration.ofHours(1).toMillis();
    private static final List<byte[]> BATCH = Collections.nCopies(QueueCommand.MAX_BATCH, new byte[0]);

    private final ItemRig cluster = ItemRig.at(Level.NEWEST);

    @Test
    void theLastGrantCanStillGainRights() {
        cluster.as("root");
        for (int i = 0; i < AccessRules.MAX_GRANTS; i++) {
            cluster.apply(grant("ann", Right.PUSH, "q" + i));
        }

        cluster.assertRefuses(grant("ann", Right.PUSH, "other"), Reason.LIMIT_EXCEEDED, "1000 grants");
        cluster.assertRefuses(grant("bob", Right.PUSH, "q0"), Reason.LIMIT_EXCEEDED, "1000 grants");
        cluster.apply(grant("ann", Right.TAKE, "q0"));
        cluster.apply(new AccessCommand.Revoke("ann", Rights.ALL, Optional.of("q1")));
        cluster.apply(grant("bob", Right.PUSH, "q0"));
    }

    private static AccessCommand grant(String name, Right right, String pattern) {
        return new AccessCommand.Grant(new AccessGrant(name, Rights.of(right), pattern));
    }

    @Test
    void anAccessOrSessionRequestThatEndsEarlyIsMalformed() {
        SessionId session = cluster.rig.open();
        cluster.deliver();
        long number = 0;
        for (AccessCommand command :
                List.of(grant("ann", Right.PUSH, "q"), new AccessCommand.CloseSessions(List.of(session), 0))) {
            RequestId id = new RequestId(session, ++number);
            cluster.assertRefuses(
                    Envelope.command(Machine.ACCESS, id, 0, cut(AccessCodec.encode(command))), Reason.MALFORMED, "");
        }
        byte[] listing = AccessCodec.encode(new AccessCommand.Query.Sessions(SessionId.NONE, 1));
        cluster.assertRefuses(Envelope.read(Machine.ACCESS, cut(listing)), Reason.MALFORMED, "");
        cluster.assertRefuses(
                Envelope.read(Machine.ACCESS, cut(AccessCodec.encode(new AccessCommand.Query.Show()))),
                Reason.MALFORMED,
                "");
    }

    private static byte[] cut(byte[] request) {
        return Arrays.copyOf(request, request.length - 1);
    }

    @Test
    void aTransactionDropsAtMostFourMebibytesOfAttributes() {
        Push some = new Push(JOBS, BATCH.subList(0, 50), PushOptions.NONE.withAttribute("a", "x".repeat(16_000)));
        IntStream.range(0, 6).forEach(i -> cluster.apply(some));
        QueueCommand pop = new Pop(JOBS, 50, false);

        cluster.assertRefuses(new Transaction(Collections.nCopies(6, pop)), Reason.TOO_LARGE, "pop or take fewer");
        cluster.apply(new Transaction(Collections.nCopies(5, pop)));
        assertThat(cluster.states()).hasSize(50);
    }

    @Test
    void aPopRemovesNoJobThatItCannotReturn() {
        cluster.apply(new Push(JOBS, List.of(Item.of(1), Item.of("text")), PushOptions.NONE.withAttribute("a", "b")));
        cluster.assertRefuses(new Pop(JOBS, 2, true), Reason.NOT_AN_INT, "it stays in the queue");
        assertThat(cluster.call(DeliveryOps.POP, new Pop(JOBS, 1, true))).containsExactly(Item.of(1));

        cluster.apply(new Push(JOBS, List.of(new byte[Item.MAX_BYTES])));
        assertThat(cluster.call(DeliveryOps.POP, new Pop(JOBS, 2, false))).containsExactly(Item.of("text"));
        assertThat(cluster.call(DeliveryOps.POP, new Pop(JOBS, 2, false))).hasSize(1);
    }

    @Test
    void aFifoQueueCannotBecomeFair() {
        cluster.apply(Rig.create("a.fifo"));
        cluster.assertRefuses(
                QueueCommand.Configure.fairness(queue("a.fifo"), Fairness.Change.NONE.withFair(true)),
                Reason.MALFORMED,
                "use a label without .fifo");
    }

    @Test
    void aDeadLetterStaysAtTheStartOfAChainThatIsTooLongToFollow() {
        int queues = 20;
        IntStream.rangeClosed(1, queues).forEach(i -> cluster.apply(Rig.create("d" + i)));
        for (int i = 0; i < queues; i++) {
            cluster.apply(new QueueCommand.SetOptions(
                    i == 0 ? JOBS : queue("d" + i), new QueueOptions(1, Optional.of(Label.of("d" + (i + 1))))));
        }
        cluster.push("job");
        cluster.apply(new QueueCommand.Reject(cluster.take(JOBS).lease()));

        cluster.ask(new QueueCommand.Reject(cluster.take(queue("d1")).lease()));

        assertThat(cluster.list(queue("d1"), ItemFilter.ALL)).hasSize(1);
        assertThat(cluster.list(queue("d2"), ItemFilter.ALL)).isEmpty();
    }

    @Tag("hunt")
    @Test
    void aQueueLeasesAMillionJobs() {
        Take take = new Take(List.of(JOBS), QueueCommand.MAX_BATCH, HOUR_MILLIS);
        List<LeasedItem> last = List.of();
        for (int i = 0; i < QueueCommand.MAX_UNREADY / QueueCommand.MAX_BATCH; i++) {
            cluster.apply(new Push(JOBS, BATCH));
            last = cluster.call(DeliveryOps.TAKE, take);
        }
        cluster.apply(new Push(JOBS, BATCH));

        cluster.assertRefuses(take, Reason.LIMIT_EXCEEDED, "1000000 leased");
        cluster.apply(new QueueCommand.Acknowledge(last.get(0).lease()));
        assertThat(cluster.call(DeliveryOps.TAKE, take)).hasSize(1);
    }

    @Tag("hunt")
    @Test
    void belowLevelFourAQueueDelaysAMillionJobs() {
        ItemRig old = ItemRig.at(Level.THIRD);
        PushOptions later = PushOptions.NONE.delayedBy(HOUR_MILLIS);
        for (int i = 0; i < QueueCommand.MAX_UNREADY / QueueCommand.MAX_BATCH; i++) {
            old.apply(new Push(JOBS, BATCH, later));
        }
        Push oneMore = new Push(JOBS, BATCH.subList(0, 1), later);

        old.assertRefuses(oneMore, Reason.LIMIT_EXCEEDED, "1000000 delayed");
        old.deliver(Rig.raiseLevel());
        old.apply(oneMore);
    }

    @Tag("hunt")
    @Test
    void aQueueRemembersAMillionPushKeys() {
        for (int first = 0; first < QueueCommand.MAX_PUSH_KEYS; first += Transaction.MAX_OPERATIONS) {
            cluster.apply(new Transaction(IntStream.range(first, first + Transaction.MAX_OPERATIONS)
                    .mapToObj(RequestLimitsTest::pushOnce)
                    .toList()));
            cluster.apply(new QueueCommand.Purge(JOBS));
        }

        cluster.assertRefuses(pushOnce(-1), Reason.LIMIT_EXCEEDED, "remembers 1000000 keys");
        cluster.apply(pushOnce(0));
        assertThat(cluster.states()).as("a known key is a duplicate").isEmpty();
        cluster.apply(new QueueCommand.ForgetKey(JOBS, Label.of("0")));
        cluster.apply(pushOnce(-1));
        assertThat(cluster.states()).hasSize(1);
    }

    private static QueueCommand pushOnce(int key) {
        return new Push(
                JOBS, BATCH.subList(0, 1), PushOptions.NONE.onceFor(Label.of(Integer.toString(key)), HOUR_MILLIS));
    }
}
