package org.ftqueue.internal.udp;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.ReplyList;
import org.junit.jupiter.api.Test;

class LocalReadsTest {
    private static final Outcome ANSWER = Outcome.rejected(new Position(9, 0), Reason.QUEUE_EMPTY, "empty");
    private static final byte[] WHOLE = ReplyList.encode(List.of(ANSWER));

    private final LocalReads reads = new LocalReads(3, Randomness.seeded(1));
    private long now = 77;

    @Test
    void oneMemberAfterTheOtherIsAskedUntilOneAnswers() {
        SenderAction.SendTo first = question(ask());
        SenderAction.SendTo second = question(tick());

        assertThat(second.member()).isEqualTo((first.member() + 1) % 3);
        assertThat(second.read().query()).isEqualTo(first.read().query());
        assertThat(second.read().correlation()).isNotEqualTo(first.read().correlation());
        assertThat(answer(second, 0, 1, WHOLE)).containsExactly(new SenderAction.Answer(5, ANSWER));
        assertThat(answer(first, 0, 1, WHOLE)).isEmpty();
        assertThat(reads.wakeAtNanos()).isEmpty();
    }

    @Test
    void anEarlierQuestionMayStillBeAnswered() {
        SenderAction.SendTo first = question(ask());
        tick();

        assertThat(answer(first, 0, 1, WHOLE)).containsExactly(new SenderAction.Answer(5, ANSWER));
    }

    @Test
    void partsOfTwoAnswersAreNotPutTogether() {
        List<byte[]> parts = ReplyList.parts(WHOLE, (WHOLE.length + 1) / 2);
        SenderAction.SendTo first = question(ask());
        SenderAction.SendTo second = question(tick());

        assertThat(answer(first, 0, 2, parts.get(0))).isEmpty();
        assertThat(answer(second, 1, 2, parts.get(1))).isEmpty();
        assertThat(answer(second, 0, 2, parts.get(0))).hasSize(1);
    }

    @Test
    void itIsGivenUpAfterSomeQuestions() {
        ask();
        for (int i = 1; i < LocalReads.MOST_QUESTIONS; i++) {
            question(tick());
        }

        assertThat(tick()).singleElement().satisfies(end -> {
            assertThat(((SenderAction.Answer) end).outcome()).isInstanceOf(Outcome.Unknown.class);
        });
        assertThat(reads.quiet()).isTrue();
    }

    private List<SenderAction> ask() {
        return reads.add(5, Machine.QUEUE, new byte[] {1, 2, 3}, now);
    }

    private List<SenderAction> tick() {
        now = reads.wakeAtNanos().orElseThrow();
        return reads.onTick(now);
    }

    private List<SenderAction> answer(SenderAction.SendTo question, int part, int parts, byte[] bytes) {
        return reads.onAnswer(new Packet.LocalAnswer(question.read().correlation(), part, parts, bytes));
    }

    private static SenderAction.SendTo question(List<SenderAction> actions) {
        assertThat(actions).hasSize(1);
        return (SenderAction.SendTo) actions.get(0);
    }
}
