package org.ftqueue.it.mutant;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.ftqueue.it.process.Distribution;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The loads and checks of the fault runs catch the mutants of the state machine, in this process. */
@Timeout(value = 5, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class MemoryMutantsIT {
    /** Also in a hunt, since a short run with a random seed can miss a bug. */
    private static final long SEED = 1;

    static Stream<Arguments> mutants() {
        return Stream.of(MemoryRun.values())
                .flatMap(run -> run.mutants().stream().map(mutant -> Arguments.of(mutant, run)));
    }

    @ParameterizedTest
    @EnumSource
    void theUnchangedCodePasses(MemoryRun run) throws Exception {
        String verdicts = run.verdicts(SEED);

        assertThat(verdicts.lines()).allMatch(line -> line.startsWith("held "));
        run.mutants()
                .forEach(mutant ->
                        assertThat(verdicts).contains(Symptom.of(mutant).claim()));
    }

    @ParameterizedTest
    @MethodSource("mutants")
    @Tag("hunt")
    @Tag("mutants")
    void isCaught(Mutant mutant, MemoryRun run, @TempDir Path directory) throws Exception {
        MutantClasses.of(
                mutant, Distribution.ofSystemProperty(), Path.of(System.getProperty("ftq.repository")), directory);
        Symptom symptom = Symptom.of(mutant);

        assertThat(run.verdictsWith(MutantClasses.in(directory), SEED)).matches(symptom::isIn, symptom.toString());
    }
}
