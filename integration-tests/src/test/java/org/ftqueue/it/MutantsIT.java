package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.ftqueue.Tier;
import org.ftqueue.it.mutant.MemoryRun;
import org.ftqueue.it.mutant.Mutant;
import org.ftqueue.it.mutant.MutantClasses;
import org.ftqueue.it.mutant.Symptom;
import org.ftqueue.it.process.Distribution;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What is wrong is found: servers with one known bug each. The seed chooses one of them, unless {@code -Dftq.mutants} is {@code all} or a
 * list such as {@code own-time,reads-locally}.
 */
@Alone
class MutantsIT {
    static Stream<Mutant> onProcesses() {
        return Stream.of(Mutant.values())
                .filter(mutant -> !MemoryRun.allMutants().contains(mutant));
    }

    static Stream<Mutant> chosen() {
        String names = System.getProperty("ftq.mutants");
        if (names == null) {
            List<Mutant> all = onProcesses().toList();
            return Stream.of(all.get(Math.floorMod(Tier.seed(), all.size())));
        }
        if (names.equals("all")) {
            return onProcesses();
        }
        return Arrays.stream(names.split(","))
                .map(name ->
                        Mutant.named(name).orElseThrow(() -> new IllegalArgumentException(name + " is no mutant")));
    }

    /** They seldom run, and a change of the product can break one long before that. */
    @ParameterizedTest
    @MethodSource("onProcesses")
    @Tag("release")
    void compiles(Mutant mutant, @TempDir Path directory) throws IOException {
        MutantClasses.of(
                mutant, Distribution.ofSystemProperty(), Path.of(System.getProperty("ftq.repository")), directory);
        assertThat(MutantClasses.in(directory)).isDirectoryRecursivelyContaining("glob:**.class");
    }

    @ParameterizedTest
    @MethodSource("chosen")
    @Tag("hunt")
    @Tag("mutants")
    void isCaught(Mutant mutant) throws Exception {
        FaultsLauncher.Ended ended = new FaultsLauncher("mutant-" + mutant + "-" + System.nanoTime())
                .with(15, "run", "--mutant", mutant.toString());
        Symptom symptom = Symptom.of(mutant);
        assertThat(ended.output())
                .as(
                        ended.lackedCpuTime()
                                ? "undecided for lack of CPU time; repeat it on an idle machine"
                                : "not caught")
                .matches(symptom::isIn, symptom.toString());
        assertThat(ended.code()).as(ended.output()).isEqualTo(1);
    }
}
