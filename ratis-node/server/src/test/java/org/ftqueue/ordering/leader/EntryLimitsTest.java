package org.ftqueue.ordering.leader;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.wire.LogEntryCodec;
import org.junit.jupiter.api.Test;

/** How much goes into one entry, and how much may wait for it. */
class EntryLimitsTest extends BatcherRig {
    /** As many large entries as can be on the way; returns one of them. */
    private Batch withoutRoom() {
        for (int number = 1; number <= 3; number++) {
            add(request(1, number, Envelope.MAX_COMMAND_BYTES));
        }
        assertThat(submitted).hasSize(3);
        take();
        take();
        return take();
    }

    @Test
    void anEntryTakesEnvelopesUpToTheSoftLimit() {
        Batch last = withoutRoom();
        for (int number = 4; number <= 40; number++) {
            add(request(1, number, 100_000));
        }
        assertThat(submitted).isEmpty();
        apply(last, 1);
        Batch full = take();
        assertThat(full.bytes().length)
                .isGreaterThanOrEqualTo(LogEntryCodec.SOFT_LIMIT_BYTES)
                .isLessThan(LogEntryCodec.SOFT_LIMIT_BYTES + 101_000);
        apply(full, 2);
        assertThat(take().entry().envelopes().get(0).number())
                .isEqualTo(4 + full.entry().envelopes().size());
    }

    @Test
    void theLongestCommandStillFitsBehindAnAlmostFullEntry() {
        Batch last = withoutRoom();
        add(request(1, 4, LogEntryCodec.SOFT_LIMIT_BYTES - 100));
        add(request(1, 5, Envelope.MAX_COMMAND_BYTES));
        apply(last, 1);
        assertThat(LogEntryCodec.decode(take().bytes()).envelopes()).hasSize(2);
    }

    /** Every replica refuses an entry beyond the hard limit, so one that was written would halt the cluster for ever. */
    @Test
    void noNumberOfSmallEnvelopesMakesAnEntryThatNobodyReads() {
        for (int commandBytes : new int[] {0, 1, 12, 20, 30}) {
            int added = 0;
            while (batcher.pending() < LogEntryCodec.MAX_ENVELOPES) {
                add(request(Long.MAX_VALUE, Long.MAX_VALUE, commandBytes));
                added++;
            }
            int read = 0;
            while (!submitted.isEmpty()) {
                Batch next = take();
                assertThat(next.bytes().length)
                        .as("%s envelopes of %s bytes", next.entry().envelopes().size(), commandBytes)
                        .isLessThanOrEqualTo(LogEntryCodec.HARD_LIMIT_BYTES);
                read += LogEntryCodec.decode(next.bytes()).envelopes().size();
                finish(next);
            }
            assertThat(read).isEqualTo(added);
        }
    }

    @Test
    void theOneTooManyIsTurnedAwayAsBusyUntilThereIsRoom() throws Exception {
        add(request(1, 1, 0));
        Batch first = take();
        for (int i = 0; i < 1 << 16; i++) {
            assertThat(add(request(2, 1 + i, 0)).isDone()).isFalse();
        }
        assertBusy(add(request(3, 1, 0)));
        apply(first, 1);
        assertThat(add(request(3, 1, 0)).isDone()).isFalse();
    }

    /** Requests with odd numbers are refused, and there is no entry without any. */
    @Test
    void whatMayNotGoInIsRefusedAndTheOthersGoOn() {
        refusal = Optional.of(Outcome.rejected(Reason.NO_SPACE, "full"));

        CompletableFuture<Outcome> odd = add(request(1, 1, 10));
        assertThat(odd.join()).isEqualTo(refusal.get());
        assertThat(submitted).isEmpty();
        add(request(1, 2, 10));
        assertThat(take().entry().envelopes()).hasSize(1);

        assertThat(batcher.pending()).isZero();
    }

    @Test
    void tooManyBytesAreTurnedAwayAsBusyUntilThereIsRoom() throws Exception {
        add(request(1, 1, 0));
        Batch first = take();
        int onTheWayToo = 2;
        for (int i = 0; i < 64 + onTheWayToo; i++) {
            assertThat(add(request(2, 1 + i, 1 << 20)).isDone()).isFalse();
        }
        assertBusy(add(request(3, 1, 5_000)));
        apply(first, 1);
        assertThat(add(request(3, 1, 5_000)).isDone()).isFalse();
    }

    /** One entry has room for thousands that ask for the same item. */
    @Test
    void whatIsReadAtOnceStaysInMemoryUpToALimit() throws Exception {
        add(request(1, 1, 0));
        Batch first = take();
        List<CompletableFuture<Outcome>> answers = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            answers.add(add(Envelope.read(Machine.QUEUE, new byte[1])));
        }
        CompletableFuture<Outcome> command = add(request(1, 2, 0));
        apply(first, 1);

        Batch reads = take();
        Outcome item = new Outcome.Applied(new Position(2, 0), new byte[1 << 20]);
        for (int ordinal = 0; ordinal <= 40; ordinal++) {
            reads.now(ordinal, item);
        }
        reads.handOut(Runnable::run, new ParkedRequests(Clock.system(), () -> 0));

        assertThat(answers.subList(0, 32))
                .allSatisfy(answer -> assertThat(answer.get()).isSameAs(item));
        for (CompletableFuture<Outcome> answer : answers.subList(32, 40)) {
            assertBusy(answer);
        }
        assertThat(command.get()).as("was executed").isSameAs(item);
    }

    private static void assertBusy(CompletableFuture<Outcome> outcome) throws Exception {
        assertThat(outcome.isDone()).isTrue();
        assertThat(outcome.get()).isInstanceOfSatisfying(Outcome.Rejected.class, rejected -> {
            assertThat(rejected.reason()).isEqualTo(Reason.BUSY);
            assertThat(rejected.position()).isEmpty();
        });
    }
}
