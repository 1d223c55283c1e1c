package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.Tier.sized;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.ftqueue.NeedsRoot;
import org.ftqueue.it.fault.FaultKind;
import org.ftqueue.it.mutant.Mutant;
import org.ftqueue.it.mutant.MutantClasses;
import org.ftqueue.it.process.Distribution;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What is wrong is found: servers with one known bug each. */
@Alone
class MutantsIT {
    /** One fault is enough to catch it. */
    private static final List<Mutant> QUICK = List.of(Mutant.COUNTS_ONE_DELIVERY);

    /** How the claim that must be broken begins, for mutants that give no wrong answer. */
    private static final Map<Mutant, String> CLAIMS = Map.of(
            Mutant.LEADS_ON_HUNG_DISK,
            "While a majority was healthy",
            Mutant.HURRIES_ELECTIONS,
            "While a majority was healthy",
            Mutant.STAYS_CANDIDATE,
            "While a majority was healthy",
            Mutant.SWAPS_IN_ONE_STEP,
            "No node exited",
            Mutant.REFUSES_EMPTY_VOTE,
            "No node exited");

    static Stream<Mutant> withoutDisks() {
        return sized(QUICK.stream(), Arrays.stream(Mutant.values()).filter(mutant -> !needsDisks(mutant)));
    }

    static Stream<Mutant> withDisks() {
        return Arrays.stream(Mutant.values()).filter(MutantsIT::needsDisks);
    }

    private static boolean needsDisks(Mutant mutant) {
        return mutant.kinds().stream().anyMatch(FaultKind::needsDisks);
    }

    /** Only the third tier runs them all, and a change of the product can break one long before that. */
    @ParameterizedTest
    @EnumSource
    void compiles(Mutant mutant, @TempDir Path directory) throws IOException {
        MutantClasses.of(
                mutant, Distribution.ofSystemProperty(), Path.of(System.getProperty("ftq.repository")), directory);
        assertThat(MutantClasses.in(directory)).isDirectoryRecursivelyContaining("glob:**.class");
    }

    @ParameterizedTest
    @MethodSource("withDisks")
    @NeedsRoot
    @Tag("full")
    void isCaughtByFaultsOfDisks(Mutant mutant) throws Exception {
        isCaught(mutant);
    }

    @ParameterizedTest
    @MethodSource("withoutDisks")
    void isCaught(Mutant mutant) throws Exception {
        FaultsLauncher.Ended ended = new FaultsLauncher("mutant-" + mutant + "-" + System.nanoTime())
                .with(5, "run", "--mutant", mutant.toString());
        assertThat(ended.code()).as(ended.output()).isEqualTo(1);
        assertThat(ended.output()).contains("BROKEN    " + CLAIMS.getOrDefault(mutant, ""));
    }
}
