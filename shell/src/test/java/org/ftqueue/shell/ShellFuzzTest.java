package org.ftqueue.shell;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.ftqueue.Slow;
import org.ftqueue.fuzz.FuzzChecks;
import org.ftqueue.fuzz.FuzzTarget;
import org.ftqueue.shell.command.definitions.file.DefinitionsFuzzing;
import org.ftqueue.shell.command.outbox.DatabaseUrlFuzzing;
import org.ftqueue.shell.jobfile.RecordFuzzing;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Fuzzes the shell's parsers in a hunt. CI only replays seeds and findings. */
@Slow
class ShellFuzzTest {
    static Stream<FuzzTarget> targets() {
        return Stream.of(new RecordFuzzing(), new DefinitionsFuzzing(), new DatabaseUrlFuzzing());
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
        FuzzChecks.findsNothing(target, 50);
    }
}
