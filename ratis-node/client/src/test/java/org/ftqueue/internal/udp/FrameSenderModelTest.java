package org.ftqueue.internal.udp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.internal.udp.FrameSenderTest.correlations;
import static org.ftqueue.internal.udp.FrameSenderTest.request;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import org.ftqueue.Tier;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.RefusalReason;
import org.ftqueue.internal.wire.datagram.ReplyList;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A sender against a group that keeps the rules in the simplest way, over a network that loses, repeats and delays, with
 * members that refuse now and then. Every request gets one answer; what is answered as refused was not executed, and
 * what was executed was executed once.
 */
class FrameSenderModelTest {
    private static final int REQUESTS = 400;
    private static final long MILLI = 1_000_000;
    private static final long LONGEST_RUN = 600_000 * MILLI;

    static long[] seeds() {
        return Tier.seeds(20);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void everyRequestIsExecutedOnceAndAnswered(long seed) {
        new Run(seed).go();
    }

    private record Event(long atNanos, long order, Runnable what) {}

    private static final class Run {
        private final Randomness chance;
        private final int members;
        private final int lossPercent;
        private final int busyPercent;
        private final FrameSender sender;
        private final PriorityQueue<Event> events = new PriorityQueue<>((a, b) -> a.atNanos() != b.atNanos()
                ? Long.compare(a.atNanos(), b.atNanos())
                : Long.compare(a.order(), b.order()));

        private long now;
        private long order;

        // The group: what any member kept is waiting, and is executed in the order of its client.
        private final Map<FrameId, Packet.Data> kept = new HashMap<>();
        private final Map<FrameId, Integer> numbers = new HashMap<>();
        private final List<Map<FrameId, Integer>> refused = new ArrayList<>();
        private final Map<Long, Long> nextOfClient = new HashMap<>();
        private final Set<Long> executed = new HashSet<>();
        private final Set<Long> answered = new HashSet<>();

        Run(long seed) {
            chance = Randomness.seeded(seed);
            members = 1 + chance.below(5);
            lossPercent = List.of(0, 10, 30, 60).get(chance.below(4));
            busyPercent = List.of(0, 30, 70).get(chance.below(3));
            sender = new FrameSender(members, 200, Randomness.seeded(seed + 1));
            for (int i = 0; i < members; i++) {
                refused.add(new HashMap<>());
            }
        }

        void go() {
            for (long correlation = 1; correlation <= REQUESTS; correlation++) {
                long id = correlation;
                at(chance.below(200) * MILLI, () -> ask(id));
            }
            while (answered.size() < REQUESTS) {
                long wake = sender.wakeAtNanos().orElse(Long.MAX_VALUE);
                if (events.isEmpty() || wake <= events.peek().atNanos()) {
                    assertThat(wake)
                            .as("%s of %s answered", answered.size(), REQUESTS)
                            .isLessThan(LONGEST_RUN);
                    now = Math.max(now, wake);
                    perform(sender.onTick(now));
                } else {
                    Event event = events.poll();
                    now = event.atNanos();
                    event.what().run();
                }
            }
            assertThat(executed).hasSize(REQUESTS);
        }

        private void at(long nanos, Runnable what) {
            events.add(new Event(nanos, order++, what));
        }

        private void ask(long correlation) {
            if (sender.resting()) {
                at(now + 5 * MILLI, () -> ask(correlation));
            } else {
                sender.add(correlation, request(correlation));
                perform(sender.flush(now));
            }
        }

        private void perform(List<SenderAction> actions) {
            for (SenderAction action : actions) {
                if (action instanceof SenderAction.SendToAll all) {
                    for (int member = 0; member < members; member++) {
                        int to = member;
                        deliver(() -> receive(to, all.frame()));
                    }
                } else if (action instanceof SenderAction.Answer answer) {
                    answer(answer);
                }
            }
        }

        private void answer(SenderAction.Answer answer) {
            if (((Outcome.Rejected) answer.outcome()).reason() == Reason.BUSY) {
                assertThat(executed).doesNotContain(answer.correlation());
                kept.values().forEach(frame -> assertThat(correlations(frame)).doesNotContain(answer.correlation()));
                at(now + 10 * MILLI, () -> ask(answer.correlation()));
            } else {
                assertThat(answered.add(answer.correlation())).isTrue();
            }
        }

        /** None, one or two copies arrive, at some time. */
        private void deliver(Runnable arrival) {
            for (int copy = 0; copy < 2; copy++) {
                if (chance.below(100) >= (copy == 0 ? lossPercent : 90)) {
                    at(now + chance.below(15) * MILLI, arrival);
                }
            }
        }

        private void receive(int member, Packet.Data frame) {
            if (kept.containsKey(frame.id())) {
                assertThat(frame.payload()).isEqualTo(kept.get(frame.id()).payload());
                reply(member, frame.id());
            } else if (frame.attempt() <= refused.get(member).getOrDefault(frame.id(), -1)
                    || chance.below(100) < busyPercent) {
                refused.get(member).merge(frame.id(), frame.attempt(), Math::max);
                int attempt = refused.get(member).get(frame.id());
                deliver(() -> perform(sender.onRefusal(
                        member, new Packet.Refusal(frame.id(), attempt, RefusalReason.BUSY, ""), now)));
            } else {
                kept.put(frame.id(), frame);
                execute(frame.id().client());
                reply(member, frame.id());
            }
        }

        private void execute(long client) {
            long sequence = nextOfClient.getOrDefault(client, 1L);
            while (kept.containsKey(new FrameId(client, sequence))) {
                FrameId id = new FrameId(client, sequence);
                numbers.put(id, numbers.size() + 1);
                correlations(kept.get(id))
                        .forEach(each -> assertThat(executed.add(each)).isTrue());
                sequence++;
            }
            nextOfClient.put(client, sequence);
        }

        private void reply(int member, FrameId id) {
            int number = numbers.getOrDefault(id, 0);
            if (number > 0 && number % members == member) {
                List<Outcome> outcomes = new ArrayList<>();
                correlations(kept.get(id))
                        .forEach(each -> outcomes.add(
                                Outcome.rejected(new Position(number, outcomes.size()), Reason.QUEUE_EMPTY, "")));
                Packet.Reply reply = new Packet.Reply(id, number, 0, 1, ReplyList.encode(outcomes));
                deliver(() -> perform(sender.onReply(member, reply, now)));
            }
        }
    }
}
