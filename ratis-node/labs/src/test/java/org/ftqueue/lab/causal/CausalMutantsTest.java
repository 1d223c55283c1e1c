package org.ftqueue.lab.causal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.ftqueue.api.RequestId;
import org.ftqueue.lab.causal.sim.Build;
import org.ftqueue.lab.causal.sim.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A simulation proves something only if it notices what is wrong: one rule broken at a time. */
class CausalMutantsTest {
    private static final int MOST_SEEDS = 300;

    @Test
    void theUnbrokenReplicaIsNotCaught() {
        assertThat(Seeds.firstToCatch(Build.SHIPPED, 100)).isEmpty();
    }

    /** What is broken, what the violation must say, and the build. */
    static Stream<Arguments> mutants() {
        return Stream.of(
                mutant("shows what has come at once", "without|before|WriteCO", new Rules() {
                    @Override
                    boolean isMet(Dependency dependency, Holdings applied, Optional<Version> present) {
                        return true;
                    }
                }),
                mutant("ignores prerequisites", "without", new Rules() {
                    @Override
                    boolean isMet(Prerequisite prerequisite, Optional<Version> present) {
                        return true;
                    }
                }),
                mutant("takes any newer version for what is needed", "without|before|WriteCO", new Rules() {
                    @Override
                    boolean isMet(Dependency dependency, Holdings applied, Optional<Version> present) {
                        return super.isMet(dependency, applied, present)
                                || present.isPresent() && present.get().compareTo(dependency.version()) >= 0;
                    }
                }),
                mutant("does not count the loser as applied", "never applied|refused", new Rules() {
                    @Override
                    boolean countsAsApplied(boolean wins) {
                        return wins;
                    }
                }),
                mutant("leaves ties as they came", "is the larger", new Rules() {
                    @Override
                    boolean wins(Version version, Version present) {
                        return version.time() > present.time();
                    }
                }),
                mutant("sends only what is above the highest", "never applied", new Rules() {
                    @Override
                    boolean isMissing(long number, Held received) {
                        return number > received.highest();
                    }
                }),
                mutant("sends what the peer has", "which data centre . has", new Rules() {
                    @Override
                    boolean isMissing(long number, Held received) {
                        return true;
                    }
                }),
                mutant("takes what came before", "twice", new Rules() {
                    @Override
                    boolean isNew(Write write, Holdings received) {
                        return true;
                    }
                }),
                mutant("does not know a repeated put", "is made twice", new Rules() {
                    @Override
                    boolean isRepeated(RequestId request, RequestId last) {
                        return false;
                    }
                }),
                mutant("forgets what one peer has applied", "never applied|without|WriteCO", new Rules() {
                    @Override
                    long everywhere(LongStream through) {
                        return through.max().orElse(0);
                    }
                }),
                mutant("keeps the first time of a put that waited", "not later than", new Rules() {
                    @Override
                    long timeOfEffect(long homeTime, long asked) {
                        return asked;
                    }
                }),
                mutant("ignores the client's time", "not later than its client", new Rules() {
                    @Override
                    long timeOfWrite(long homeTime, long clientTime) {
                        return homeTime + 1;
                    }
                }),
                mutant("forgets what was read", "without|before|WriteCO", context(() -> new ClientContext() {
                    @Override
                    public void read(Answer.Value answer) {
                        // forgotten
                    }
                })),
                mutant("depends on what is far", "is not near", context(() -> new ClientContext() {
                    @Override
                    public void wrote(Write write) {
                        Write withoutPast = new Write(
                                write.key(),
                                write.value(),
                                write.version(),
                                write.number(),
                                List.of(),
                                write.request());
                        read(new Answer.Value(withoutPast, false));
                    }
                })),
                mutant("loses the end of its log", "", new Build() {
                    @Override
                    public List<Write> afterCrash(List<Write> log) {
                        return log.subList(0, Math.max(0, log.size() - 1));
                    }
                }));
    }

    private static Build context(Supplier<ClientContext> context) {
        return new Build() {
            @Override
            public ClientContext context() {
                return context.get();
            }
        };
    }

    private static Arguments mutant(String mutant, String why, Rules rules) {
        return mutant(mutant, why, new Build() {
            @Override
            public CausalReplica replica(CausalSettings settings, List<Write> log, List<Write> asked, long nowNanos) {
                return new CausalReplica(settings, log, asked, nowNanos, rules);
            }
        });
    }

    private static Arguments mutant(String mutant, String why, Build build) {
        return Arguments.of(mutant, why, build);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mutants")
    void aMutantIsCaught(String mutant, String why, Build build, TestReporter reporter) {
        Seeds.Caught caught = Seeds.firstToCatch(build, MOST_SEEDS)
                .orElseThrow(() -> new AssertionError(mutant + ": no seed up to " + MOST_SEEDS + " shows it"));
        reporter.publishEntry(mutant, "seed " + caught.seed() + ": " + caught.rule());
        assertThat(caught.rule()).as(mutant).containsPattern(why);
    }
}
