package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.Tier.sized;

import java.util.stream.Stream;
import org.ftqueue.it.load.Load;
import org.ftqueue.it.load.Workload;
import org.ftqueue.it.process.TestGroup;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Datagrams get lost on real sockets; what clients are told stays one order. */
@Alone
class SequencerFaultsIT {
    private static final long ANSWERS = sized(400L, 4_000L);

    @RegisterExtension
    final GroupScenario scenario = new GroupScenario();

    static Stream<Arguments> groups() {
        return sized(
                Stream.of(Arguments.of(3, "0.3"), Arguments.of(5, "0.1")),
                Stream.of(3, 5)
                        .flatMap(members ->
                                Stream.of("0", "0.01", "0.1", "0.3").map(loss -> Arguments.of(members, loss))));
    }

    @ParameterizedTest(name = "{0} members, loss {1}")
    @MethodSource("groups")
    void lossChangesNothingButTheTimeItTakes(int members, String loss) {
        // In one direction, or a datagram between two members would be in danger twice.
        TestGroup group = scenario.group(members, "--loss=" + loss, "--direction=in", "--seed=" + scenario.seed())
                .start();
        Load load = scenario.load(new Workload(4, 2, 1, 3, scenario.seed()));
        scenario.recorder().awaitFurtherAnswers(ANSWERS);
        load.finish();
        if (loss.equals("0.3")) {
            assertThat(group.report(0).orElseThrow().protocol().nacksSent()).isPositive();
        }
        scenario.conclude();
    }
}
