package org.ftqueue.ordering.leader;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Reason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** More consumers of large items than a full heap has space for answers. */
class LargeItemConsumersTest extends HeapAdmissionRig {
    private static final QueueCommand POP = new QueueCommand.Pop(JOBS, 1, false);
    private static final int ITEMS = 22;

    private PushOptions options = PushOptions.NONE;

    /** The heap stays full for 20 s, since each delivered item is replaced. */
    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void theyWaitForEachOtherAndNoneIsRejected(int level) {
        List<Client> consumers = consumersOfAFullHeap(level);
        Client producer = new Client();
        int waits = 0;

        for (int second = 0; second < 20; second++) {
            for (Client consumer : consumers) {
                Outcome outcome = consumer.send(POP);
                if (is(outcome, Reason.BUSY)) {
                    waits++;
                } else {
                    assertThat(outcome).isInstanceOf(Outcome.Applied.class);
                    if (second > 0) {
                        push(producer);
                    }
                }
            }
            pass(1_000);
        }

        assertThat(waits).isBetween(20, 20 * (consumers.size() - 1));
    }

    @Test
    void answersThatStayAreNamedAfterFiveSeconds() {
        List<Client> consumers = consumersOfAFullHeap(3);
        consumers.forEach(consumer -> consumer.send(POP));
        Client waiting = consumers.get(consumers.size() - 1);

        pass(4_000);
        assertThat(waiting.send(POP)).matches(outcome -> is(outcome, Reason.BUSY));
        pass(1_000);
        assertThat(waiting.send(POP)).isInstanceOfSatisfying(Outcome.Rejected.class, refusal -> {
            assertThat(refusal.reason()).isEqualTo(Reason.NO_SPACE);
            assertThat(refusal.hint()).contains("ftq session list");
        });

        assertThat(consumers.get(0).send(POP)).isInstanceOf(Outcome.Applied.class);
        assertThat(waiting.send(POP)).matches(outcome -> is(outcome, Reason.BUSY));
    }

    /** After BUSY, a client repeats the request before any later one. */
    @Test
    void aTakeDoesNotHoldUpTheExtensionsOfItsWorker() {
        // A full heap leases only items that have a record already.
        options = PushOptions.NONE.expiringAfter(MINUTE_MILLIS);
        List<Client> consumers = consumersOfAFullHeap(3);
        consumers.forEach(consumer -> consumer.send(POP));

        assertThat(consumers.get(consumers.size() - 1).send(new QueueCommand.Take(List.of(JOBS), 1, 30_000)))
                .isInstanceOfSatisfying(Outcome.Rejected.class, refusal -> {
                    assertThat(refusal.reason()).isEqualTo(Reason.NO_SPACE);
                    assertThat(refusal.hint()).contains("ftq session list");
                });
    }

    @Test
    void aRefusalOfLongAgoDoesNotCount() {
        List<Client> consumers = consumersOfAFullHeap(3);
        consumers.forEach(consumer -> consumer.send(POP));

        pass(MINUTE_MILLIS);

        assertThat(consumers.get(consumers.size() - 1).send(POP)).matches(outcome -> is(outcome, Reason.BUSY));
    }

    private List<Client> consumersOfAFullHeap(int level) {
        begin(level);
        Client producer = new Client();
        List<Client> consumers = Stream.generate(() -> new Client()).limit(32).toList();
        for (int i = 0; i < ITEMS; i++) {
            push(producer);
        }
        return consumers;
    }

    private void push(Client producer) {
        bypass(producer.next(new QueueCommand.Push(JOBS, List.of(new byte[1 << 20]), options), true));
    }
}
