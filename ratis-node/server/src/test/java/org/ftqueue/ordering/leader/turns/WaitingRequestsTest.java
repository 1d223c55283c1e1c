package org.ftqueue.ordering.leader.turns;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.ordering.Recipient;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;

class WaitingRequestsTest {
    /** The sessions from this one on share a follower's connection. */
    private static final int FORWARDED = 4;

    private record Connection(Integer client, boolean isPipelined) implements Recipient {
        @Override
        public boolean waits() {
            return true;
        }

        @Override
        public void accept(Outcome outcome) {}
    }

    @RepeatedTest(value = 20, name = "seed {currentRepetition}")
    void eachRequestLeavesOnceAndPassesNoneThatItMustFollow(RepetitionInfo seed) {
        Random random = new Random(seed.getCurrentRepetition());
        WaitingRequests waiting = new WaitingRequests();
        List<Waiting> open = new ArrayList<>();
        for (int step = 1; step < 2_000 || !open.isEmpty(); step++) {
            if (step < 2_000 && (open.isEmpty() || random.nextBoolean())) {
                open.add(request(random, step));
                waiting.add(open.get(open.size() - 1));
                continue;
            } else if (random.nextInt(4) == 0) {
                waiting.sort(random.nextBoolean(), open.size());
            }
            Waiting next = waiting.peek();
            assertThat(waiting.poll()).isSameAs(next);
            assertThat(open.subList(0, open.indexOf(next))).noneMatch(earlier -> mustFollow(next, earlier));
            open.remove(next);
        }
        assertThat(waiting.isEmpty()).isTrue();
        assertThat(waiting.heavyBytes()).isZero();
    }

    private static Waiting request(Random random, int step) {
        int session = 1 + random.nextInt(2 * FORWARDED);
        RequestId id = new RequestId(new SessionId(new Position(session, 0)), step);
        Envelope envelope = random.nextInt(3) == 0
                ? Envelope.read(Machine.QUEUE, new byte[random.nextInt(200)])
                : Envelope.command(Machine.QUEUE, id, 0, new byte[1 << random.nextInt(15)]);
        return new Waiting(envelope, new Connection(Math.min(session, FORWARDED), session < FORWARDED), step, 1, 0);
    }

    private static boolean mustFollow(Waiting later, Waiting earlier) {
        return later.answer().equals(earlier.answer())
                && (Recipient.isPipelined(later.answer())
                        || earlier.envelope().kind() == Envelope.Kind.READ
                        || earlier.envelope().session().equals(later.envelope().session()));
    }
}
