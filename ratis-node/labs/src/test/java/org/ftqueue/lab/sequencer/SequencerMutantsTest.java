package org.ftqueue.lab.sequencer;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.ftqueue.Slow;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.lab.sequencer.sim.Build;
import org.ftqueue.lab.sequencer.sim.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * A simulation proves something only if it notices what is wrong: the core with one rule broken at a time, and the
 * first seed that shows it.
 */
@Slow
class SequencerMutantsTest {
    /** Only one seed in hundreds shows the missing fence behind a refusal; 313 is one. */
    private static final int FIRST_SEED = 313;

    private static final int LAST_SEED = 2_000;

    private final TestReporter reporter;

    SequencerMutantsTest(TestReporter reporter) {
        this.reporter = reporter;
    }

    // ---- without a message

    @Test
    void noStatus() {
        caught("no STATUS", without(Packet.Status.class::isInstance));
    }

    @Test
    void noNegativeAcknowledgement() {
        caught("no NACK", without(Packet.Nack.class::isInstance));
    }

    /** What is sent behind a probe are the frames that it is about. */
    @Test
    void noProbe() {
        caught("no PROBE", new Build() {
            @Override
            public List<Action> done(SequencerSettings settings, List<Action> asked) {
                List<Action> done = new ArrayList<>();
                boolean probing = false;
                for (Action action : asked) {
                    boolean isProbe = sends(action, Packet.Probe.class::isInstance);
                    probing = isProbe || probing && sends(action, Packet.Data.class::isInstance);
                    if (!probing) {
                        done.add(action);
                    }
                }
                return done;
            }
        });
    }

    // ---- with a rule broken

    @Test
    void forgettingOneTooEarly() {
        caught("forgets one too early", new Rules() {
            @Override
            long forgetBelow(long stable) {
                return stable + 1;
            }
        });
    }

    @Test
    void issuingBeforeHoldingEverythingEarlier() {
        caught("issues before holding everything earlier", new Rules() {
            @Override
            boolean mayIssue(long nextDelivered, long nextOrdered) {
                return true;
            }
        });
    }

    @Test
    void issuingOutOfTurn() {
        caught("issues out of turn", new Rules() {
            @Override
            boolean hasTurn(int issuer, int self) {
                return true;
            }
        });
    }

    @Test
    void noDeduplication() {
        caught("orders frames again", new Rules() {
            @Override
            boolean isOrdered(long sequence, long next) {
                return false;
            }

            @Override
            boolean isNext(long sequence, long next) {
                return sequence <= next;
            }
        });
    }

    @Test
    void wrongReplier() {
        caught("the wrong member replies", new Rules() {
            @Override
            boolean replies(int issuer, int self) {
                return issuer != self;
            }
        });
    }

    @Test
    void noOrderPerClient() {
        caught("orders a client's frames as they come", new Rules() {
            @Override
            boolean isNext(long sequence, long next) {
                return true;
            }
        });
    }

    /** Somebody who has not heard of the change yet is asked to judge what follows from it. */
    @Test
    void aChangeOfMembersThatHoldsTooEarly() {
        caught("a change of members holds one number too early", new Rules() {
            @Override
            long changeHoldsFrom(long number, int members) {
                return super.changeHoldsFrom(number, members) - 1;
            }
        });
    }

    /** A copy of a refused attempt that arrives late is kept. */
    @Test
    void noFenceBehindARefusal() {
        caught("keeps what it has refused", new Rules() {
            @Override
            boolean isRefused(int attempt, int lastRefused) {
                return false;
            }
        });
    }

    /** A repair is made anew, with the time of now, instead of the original. */
    @Test
    void repairsThatDiffer() {
        caught("repairs differ from the original", new Build() {
            @Override
            public List<Action> done(SequencerSettings settings, List<Action> asked) {
                return asked.stream().map(action -> later(action)).toList();
            }

            private static Action later(Action action) {
                return action instanceof Action.Send send && send.packet() instanceof Packet.Order order
                        ? new Action.Send(
                                send.member(), new Packet.Order(order.number(), order.stampNanos() + 1, order.frames()))
                        : action;
            }
        });
    }

    private static Build without(Predicate<Packet.Protocol> which) {
        return new Build() {
            @Override
            public List<Action> done(SequencerSettings settings, List<Action> asked) {
                return asked.stream().filter(action -> !sends(action, which)).toList();
            }
        };
    }

    private static boolean sends(Action action, Predicate<Packet.Protocol> which) {
        return action instanceof Action.Send send && which.test(send.packet())
                || action instanceof Action.Multicast multicast && which.test(multicast.packet());
    }

    private void caught(String mutant, Rules rules) {
        caught(mutant, new Build() {
            @Override
            public SequencerCore core(
                    SequencerSettings settings, StartingPoint start, Randomness randomness, long nowNanos) {
                return new SequencerCore(settings, start, randomness, nowNanos, rules);
            }
        });
    }

    private void caught(String mutant, Build build) {
        Seeds.Caught caught = Seeds.firstToCatch(build, FIRST_SEED, LAST_SEED)
                .orElseThrow(() -> new AssertionError(mutant + ": no seed up to " + LAST_SEED + " shows it"));
        reporter.publishEntry(mutant, "seed " + caught.seed() + ": " + caught.rule());
    }
}
