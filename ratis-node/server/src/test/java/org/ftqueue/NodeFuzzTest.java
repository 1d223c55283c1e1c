package org.ftqueue;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.ftqueue.edge.sqs.SqsFuzzing;
import org.ftqueue.fuzz.FuzzChecks;
import org.ftqueue.fuzz.FuzzTarget;
import org.ftqueue.node.backup.BackupFuzzing;
import org.ftqueue.schedule.CronFuzzing;
import org.ftqueue.statemachine.ReplicaFuzzing;
import org.ftqueue.wire.DatagramFuzzing;
import org.ftqueue.wire.FrameFuzzing;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Fuzzes the replica and the node's parsers in a hunt. CI only replays seeds and findings. */
@Slow
class NodeFuzzTest {
    static Stream<FuzzTarget> targets() {
        return Stream.of(
                new ReplicaFuzzing(),
                new FrameFuzzing(),
                new DatagramFuzzing(),
                new SqsFuzzing(),
                new CronFuzzing(),
                new BackupFuzzing());
    }

    @ParameterizedTest
    @MethodSource("targets")
    void seedsAndEarlierFindingsPass(FuzzTarget target) throws Exception {
        FuzzChecks.replay(target);
    }

    @Tag("hunt")
    @ParameterizedTest
    @MethodSource("targets")
    void aPlantedBugIsFound(FuzzTarget target, @TempDir Path directory) throws Exception {
        FuzzChecks.findsItsBug(target, directory);
    }

    @Tag("hunt")
    @Tag("fuzz")
    @ParameterizedTest
    @MethodSource("targets")
    void nothingElseIsFound(FuzzTarget target) throws Exception {
        FuzzChecks.findsNothing(target, target instanceof ReplicaFuzzing ? 200 : 50);
    }
}
