package org.ftqueue.internal.udp;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.PacketCodec;
import org.ftqueue.internal.wire.datagram.RefusalReason;
import org.ftqueue.internal.wire.datagram.ReplyList;
import org.ftqueue.internal.wire.datagram.RequestList;
import org.junit.jupiter.api.Test;

/** Each rule of a client that sends frames to a group of three. */
class FrameSenderTest {
    private static final long MILLI = 1_000_000;
    private static final int MEMBERS = 3;
    private static final int PAYLOAD_BYTES = 300;

    private final FrameSender sender = new FrameSender(MEMBERS, PAYLOAD_BYTES, Randomness.seeded(1));
    private long now = 5_000 * MILLI;

    @Test
    void everyFrameGoesToEveryMemberUnderTheNextSequence() {
        Packet.Data first = only(send(1));
        Packet.Data second = only(send(2));

        assertThat(first.id().client())
                .isNotEqualTo(FrameId.GROUP)
                .isEqualTo(second.id().client());
        assertThat(List.of(first.id().sequence(), second.id().sequence())).containsExactly(1L, 2L);
        assertThat(first.attempt()).isZero();
        assertThat(correlations(first)).containsExactly(1L);
    }

    @Test
    void whatWaitsTogetherGoesInOneDatagramAsFarAsItFits() {
        List<Packet.Data> frames = frames(send(IntStream.rangeClosed(1, 40).toArray()));

        assertThat(frames).hasSizeGreaterThan(1).allSatisfy(frame -> {
            assertThat(frame.payload().length).isLessThanOrEqualTo(PAYLOAD_BYTES);
        });
        assertThat(frames.stream().flatMap(frame -> correlations(frame).stream()))
                .containsExactlyElementsOf(
                        IntStream.rangeClosed(1, 40).mapToObj(i -> (long) i).toList());
    }

    @Test
    void aRequestThatFitsNoFrameIsRefused() {
        sender.add(1, Envelope.read(Machine.QUEUE, new byte[PacketCodec.MAX_PAYLOAD_BYTES]));
        sender.add(2, request(2));

        List<SenderAction> actions = sender.flush(now);

        assertThat(rejection(actions, 1).reason()).isEqualTo(Reason.TOO_LARGE);
        assertThat(correlations(only(frames(actions)))).containsExactly(2L);
    }

    @Test
    void longRequestsHaveFramesOfTheirOwnAndFillTheWindowByTheirDatagrams() {
        for (int request = 1; request <= 10; request++) {
            sender.add(request, Envelope.read(Machine.QUEUE, new byte[FrameWindow.SIZE / 4 * PAYLOAD_BYTES]));
        }

        assertThat(frames(sender.flush(now)))
                .hasSize(4)
                .allSatisfy(
                        frame -> assertThat(RequestList.decode(frame.payload())).hasSize(1));
        assertThat(sender.wakeAtNanos().orElseThrow() - now)
                .isGreaterThanOrEqualTo(
                        ResendTimer.SHORTEST + FrameWindow.SIZE / 4 * MEMBERS * FrameSender.DATAGRAM_NANOS);
    }

    @Test
    void silenceIsAnsweredBySendingAgainLaterAndLater() {
        Packet.Data first = only(send(1));
        long shortest = ResendTimer.SHORTEST;
        for (int attempt = 1; attempt <= 25; attempt++) {
            long wait = sender.wakeAtNanos().orElseThrow() - now;
            assertThat(wait).isBetween(shortest, shortest * 5 / 4);
            shortest = Math.min(shortest * 5 / 4, ResendTimer.LONGEST);

            now += wait - 1;
            assertThat(sender.onTick(now)).isEmpty();
            now += 1;
            Packet.Data again = only(frames(sender.onTick(now)));
            assertThat(again.id()).isEqualTo(first.id());
            assertThat(again.attempt()).isEqualTo(attempt);
            assertThat(again.payload()).isEqualTo(first.payload());
        }
    }

    @Test
    void theFirstReplyCountsAndEndsTheSending() {
        Packet.Data frame = only(send(1));

        assertThat(reply(frame, 7)).containsExactly(new SenderAction.Answer(1, applied(1)));
        assertThat(reply(frame, 7)).isEmpty();
        assertThat(sender.quiet()).isTrue();
        assertThat(sender.wakeAtNanos()).isEmpty();
    }

    @Test
    void aReplyFromAMemberThatDidNotNumberTheFrameIsIgnored() {
        Packet.Data frame = only(send(1));

        assertThat(sender.onReply(0, replyPacket(frame, 7), now)).isEmpty();
        assertThat(sender.onReply(1, replyPacket(frame, 7), now)).hasSize(1);
    }

    @Test
    void aReplyComesInPartsInAnyOrderAndAnyNumberOfTimes() {
        Packet.Data frame = only(send(1));
        byte[] whole = ReplyList.encode(List.of(applied(1)));
        List<byte[]> parts = ReplyList.parts(whole, (whole.length + 2) / 3);
        List<SenderAction> answers = new ArrayList<>();
        for (int part : new int[] {2, 2, 0, 2, 1, 0}) {
            answers.addAll(
                    sender.onReply(1, new Packet.Reply(frame.id(), 7, part, parts.size(), parts.get(part)), now));
        }

        assertThat(answers).containsExactly(new SenderAction.Answer(1, applied(1)));
    }

    @Test
    void repliesAreAcknowledgedUpToTheFirstThatMisses() {
        Packet.Data first = only(send(1));
        Packet.Data second = only(send(2));

        reply(second, 4);
        assertThat(only(send(3)).acknowledgedThrough()).isZero();
        reply(first, 5);
        assertThat(only(send(4)).acknowledgedThrough()).isEqualTo(2);
    }

    @Test
    void noMoreFramesThanTheWindowAreOutstanding() {
        List<Packet.Data> sent = new ArrayList<>();
        for (int i = 1; i <= FrameWindow.SIZE; i++) {
            sent.add(only(send(i)));
        }
        assertThat(send(FrameWindow.SIZE + 1, FrameWindow.SIZE + 2)).isEmpty();

        assertThat(frames(reply(sent.get(1), 1))).isEmpty();
        Packet.Data next = only(frames(reply(sent.get(0), 1)));

        assertThat(next.id().sequence()).isEqualTo(FrameWindow.SIZE + 1);
        assertThat(correlations(next)).hasSize(2);
    }

    @Test
    void onlyTheOldestFramesAreSentAgain() {
        for (int i = 1; i <= FrameWindow.SIZE; i++) {
            send(i);
        }
        now += 1_000 * MILLI;

        assertThat(frames(sender.onTick(now)))
                .hasSize(FrameSender.RESENT_AT_ONCE)
                .first()
                .satisfies(frame -> assertThat(frame.id().sequence()).isEqualTo(1));
    }

    @Test
    void aSlowGroupIsGivenMoreTimeBeforeTheFirstCopy() {
        for (int i = 1; i <= 30; i++) {
            Packet.Data frame = only(send(i));
            now += 100 * MILLI;
            reply(frame, i);
        }
        send(31);

        assertThat(sender.wakeAtNanos().orElseThrow() - now).isGreaterThan(100 * MILLI);
    }

    @Test
    void busyMembersAreNoAnswerWhileOneMayHaveKeptTheFrame() {
        Packet.Data frame = only(send(1));

        assertThat(refuse(0, frame, RefusalReason.BUSY)).isEmpty();
        assertThat(refuse(1, frame, RefusalReason.BUSY)).isEmpty();
        assertThat(refuse(1, frame, RefusalReason.BUSY)).isEmpty();
        assertThat(sender.resting()).isFalse();
    }

    @Test
    void refusalsOfAnEarlierAttemptDoNotCountForALaterOne() {
        Packet.Data first = only(send(1));
        refuse(0, first, RefusalReason.BUSY);
        refuse(1, first, RefusalReason.BUSY);
        now += 30 * MILLI;
        Packet.Data second = only(frames(sender.onTick(now)));

        assertThat(refuse(2, first, RefusalReason.BUSY)).isEmpty();
        assertThat(refuse(2, second, RefusalReason.BUSY)).isEmpty();
        assertThat(refuse(0, second, RefusalReason.BUSY)).isEmpty();
        assertThat(rejection(refuse(1, second, RefusalReason.BUSY), 1).reason()).isEqualTo(Reason.BUSY);
    }

    @Test
    void whatEveryMemberRefusedIsGivenBackAndItsPlaceTakenAfterARest() {
        Packet.Data frame = only(send(1));
        refuseByAll(frame);
        assertThat(sender.resting()).isTrue();
        assertThat(send(2)).isEmpty();

        now = sender.wakeAtNanos().orElseThrow();
        Packet.Data other = only(frames(sender.onTick(now)));

        assertThat(other.id()).isEqualTo(frame.id());
        assertThat(other.attempt()).isEqualTo(1);
        assertThat(correlations(other)).containsExactly(2L);
        assertThat(reply(other, 7)).containsExactly(new SenderAction.Answer(2, applied(2)));
    }

    @Test
    void aPlaceThatNobodyTakesIsClosedForThoseBehindIt() {
        Packet.Data refused = only(send(1));
        Packet.Data kept = only(send(2));
        refuseByAll(refused);

        now = sender.wakeAtNanos().orElseThrow();
        assertThat(frames(sender.onTick(now))).doesNotContain(refused);
        now += FrameSender.HOLE_NANOS;
        Packet.Data empty = frames(sender.onTick(now)).stream()
                .filter(frame -> frame.id().equals(refused.id()))
                .findFirst()
                .orElseThrow();

        assertThat(correlations(empty)).isEmpty();
        assertThat(reply(empty, 7)).isEmpty();
        assertThat(reply(kept, 8)).containsExactly(new SenderAction.Answer(2, applied(2)));
        assertThat(sender.quiet()).isTrue();
    }

    @Test
    void nothingIsSentIntoAPlaceThatNobodyWaitsFor() {
        refuseByAll(only(send(1)));
        now = sender.wakeAtNanos().orElseThrow();

        assertThat(sender.onTick(now)).isEmpty();
        assertThat(sender.resting()).isFalse();
        assertThat(sender.wakeAtNanos()).isEmpty();
    }

    @Test
    void aForgottenClientAsksEverythingAgainUnderAnotherName() {
        Packet.Data answered = only(send(1));
        reply(answered, 1);
        Packet.Data second = only(send(2));
        send(3);

        List<Packet.Data> anew = frames(refuse(0, second, RefusalReason.UNKNOWN_CLIENT));

        assertThat(anew).allSatisfy(frame -> {
            assertThat(frame.id().client()).isNotEqualTo(second.id().client());
            assertThat(frame.acknowledgedThrough()).isZero();
        });
        assertThat(anew.get(0).id().sequence()).isEqualTo(1);
        assertThat(anew.stream().flatMap(frame -> correlations(frame).stream())).containsExactly(2L, 3L);
        assertThat(reply(second, 5)).isEmpty();
    }

    @Test
    void anExpiredSessionSaysNothingOfWhatWasSentUnderAnotherName() {
        Packet.Data anew = only(frames(refuse(0, only(send(1)), RefusalReason.UNKNOWN_CLIENT)));
        Outcome expired = Outcome.rejected(new Position(9, 0), Reason.SESSION_EXPIRED, "closed");

        List<SenderAction> actions =
                sender.onReply(1, new Packet.Reply(anew.id(), 1, 0, 1, ReplyList.encode(List.of(expired))), now);

        assertThat(outcome(actions, 1)).isInstanceOf(Outcome.Unknown.class);
    }

    @Test
    void whereTheReplyIsGoneTheRequestsAreToBeAskedAgain() {
        Packet.Data frame = only(send(1));

        assertThat(outcome(refuse(1, frame, RefusalReason.REPLY_GONE), 1)).isInstanceOf(Outcome.Unknown.class);
        assertThat(only(send(2)).acknowledgedThrough()).isEqualTo(1);
    }

    @Test
    void aFrameThatNobodyUnderstandsIsRefusedByOneForAll() {
        assertThat(rejection(refuse(2, only(send(1)), RefusalReason.MALFORMED), 1)
                        .reason())
                .isEqualTo(Reason.MALFORMED);
    }

    @Test
    void aLateRefusalOfWhatWasInTheFrameBeforeDoesNotConcernWhatIsInItNow() {
        Packet.Data frame = only(send(1));
        refuse(2, frame, RefusalReason.MALFORMED);
        sender.add(2, request(2));
        now = sender.wakeAtNanos().orElseThrow();
        Packet.Data other = only(frames(sender.onTick(now)));
        assertThat(other.id()).isEqualTo(frame.id());

        assertThat(refuse(1, frame, RefusalReason.MALFORMED)).isEmpty();
        assertThat(rejection(refuse(1, other, RefusalReason.MALFORMED), 2).reason())
                .isEqualTo(Reason.MALFORMED);
    }

    // ---- helpers

    private List<SenderAction> send(int... correlations) {
        for (int correlation : correlations) {
            sender.add(correlation, request(correlation));
        }
        return sender.flush(now);
    }

    /** A query that says which request it is. */
    static Envelope request(long correlation) {
        return Envelope.read(Machine.QUEUE, Long.toString(correlation).getBytes());
    }

    static List<Long> correlations(Packet.Data frame) {
        return RequestList.decode(frame.payload()).stream()
                .map(envelope -> Long.valueOf(new String(envelope.command())))
                .toList();
    }

    private static Outcome applied(long correlation) {
        return Outcome.rejected(new Position(correlation, 0), Reason.QUEUE_EMPTY, "empty");
    }

    private List<SenderAction> reply(Packet.Data frame, long number) {
        return sender.onReply((int) (number % MEMBERS), replyPacket(frame, number), now);
    }

    private static Packet.Reply replyPacket(Packet.Data frame, long number) {
        List<Outcome> outcomes =
                correlations(frame).stream().map(FrameSenderTest::applied).toList();
        return new Packet.Reply(frame.id(), number, 0, 1, ReplyList.encode(outcomes));
    }

    private List<SenderAction> refuse(int member, Packet.Data frame, RefusalReason why) {
        return sender.onRefusal(member, new Packet.Refusal(frame.id(), frame.attempt(), why, "too much waits"), now);
    }

    private void refuseByAll(Packet.Data frame) {
        for (int member = 0; member < MEMBERS; member++) {
            refuse(member, frame, RefusalReason.BUSY);
        }
    }

    private static List<Packet.Data> frames(List<SenderAction> actions) {
        return actions.stream()
                .filter(SenderAction.SendToAll.class::isInstance)
                .map(action -> ((SenderAction.SendToAll) action).frame())
                .toList();
    }

    private static Packet.Data only(List<?> actions) {
        assertThat(actions).hasSize(1);
        Object one = actions.get(0);
        return one instanceof SenderAction.SendToAll all ? all.frame() : (Packet.Data) one;
    }

    private static Outcome outcome(List<SenderAction> actions, long correlation) {
        return actions.stream()
                .filter(action -> action instanceof SenderAction.Answer answer && answer.correlation() == correlation)
                .map(action -> ((SenderAction.Answer) action).outcome())
                .findFirst()
                .orElseThrow();
    }

    private static Outcome.Rejected rejection(List<SenderAction> actions, long correlation) {
        return (Outcome.Rejected) outcome(actions, correlation);
    }
}
