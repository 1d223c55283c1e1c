package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Stream;
import org.ftqueue.it.mutant.Mutant;
import org.ftqueue.it.mutant.MutantClasses;
import org.ftqueue.it.process.Distribution;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What is wrong is found: servers with one known bug each. {@code -Dftq.mutants=own-time,no-order} chooses them. */
@Alone
class MutantsIT {
    /** How the claim that must be broken begins. For the other mutants, any claim counts. */
    private static final Map<Mutant, String> CLAIMS = Map.ofEntries(
            Map.entry(Mutant.ACKNOWLEDGES_EARLY, "Queues are linearizable"),
            Map.entry(Mutant.READS_LOCALLY, "Queues are linearizable"),
            Map.entry(Mutant.TRUSTS_HEARTBEATS, "No node exited"),
            Map.entry(Mutant.DROPS_APPLIED_ENTRIES, "No node exited"),
            Map.entry(Mutant.EXECUTES_AGAIN, "Queues are linearizable"),
            Map.entry(Mutant.DELETES_LISTED_CHUNKS, "No node exited"),
            Map.entry(Mutant.TRUSTS_CHUNKS, "No node exited"),
            Map.entry(Mutant.OWN_TIME, "All nodes came back"),
            Map.entry(Mutant.COUNTS_OUTAGES, "No lease and no delay"),
            Map.entry(Mutant.LOSES_QUIET_TIME, "No node exited"),
            Map.entry(Mutant.TRUSTS_OWN_CLOCK, "No node exited"),
            Map.entry(Mutant.NO_ORDER, "Queues are linearizable"),
            Map.entry(Mutant.TAKES_LATE_ACKS, "At most one lease"),
            Map.entry(Mutant.HALVES_TRANSACTIONS, "Each transaction"),
            Map.entry(Mutant.RETRIES_A_COPY, "Each retried dead letter"),
            Map.entry(Mutant.DELIVERS_IN_A_PAUSE, "No paused queue"),
            Map.entry(Mutant.FIRES_TWICE, "No node exited"),
            Map.entry(Mutant.LEASES_TWO_OF_A_GROUP, "No two items of a group"),
            Map.entry(Mutant.RETRIES_OUT_OF_ORDER, "Each group came"),
            Map.entry(Mutant.RESTARTS_RATES, "No queue delivered more"),
            Map.entry(Mutant.FORGETS_MAIL, "Every message"),
            Map.entry(Mutant.FORGETS_LEASES, "No lease and no delay"),
            Map.entry(Mutant.REPEATS_IDS, "No id was given twice"),
            Map.entry(Mutant.FORGETS_DELETIONS, "No deleted item"),
            Map.entry(Mutant.FORGETS_FAILED_MEMBERS, "Each batch"),
            Map.entry(Mutant.MISSES_UNIQUE_KEYS, "Each unique key"),
            Map.entry(Mutant.KEEPS_LATE_RESULTS, "Each result"),
            Map.entry(Mutant.KEEPS_STALE_CHECKPOINTS, "Each checkpoint"),
            Map.entry(Mutant.PUSHES_WITHOUT_CHECKPOINT, "Each checkpoint"),
            Map.entry(Mutant.FINISHES_CANCELLED_JOBS, "No job was both"),
            Map.entry(Mutant.EXCEEDS_TENANT_LEASES, "Each tenant stayed"),
            Map.entry(Mutant.FAVOURS_SLOW_TENANTS, "Each tenant got"),
            Map.entry(Mutant.LEADS_ON_HUNG_DISK, "While a majority was healthy"),
            Map.entry(Mutant.HURRIES_ELECTIONS, "While a majority was healthy"),
            Map.entry(Mutant.STAYS_CANDIDATE, "While a majority was healthy"),
            Map.entry(Mutant.SWAPS_IN_ONE_STEP, "No node exited"),
            Map.entry(Mutant.REFUSES_EMPTY_VOTE, "No node exited"));

    static Stream<Mutant> chosen() {
        String names = System.getProperty("ftq.mutants", String.join(",", SecondTier.MUTANTS));
        return Arrays.stream(names.split(","))
                .map(name ->
                        Mutant.named(name).orElseThrow(() -> new IllegalArgumentException(name + " is no mutant")));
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
    @MethodSource("chosen")
    void isCaught(Mutant mutant) throws Exception {
        FaultsLauncher.Ended ended = new FaultsLauncher("mutant-" + mutant + "-" + System.nanoTime())
                .with(5, "run", "--mutant", mutant.toString());
        assertThat(ended.code()).as(ended.output()).isEqualTo(1);
        // In some states its snapshot contradicts itself. A node then refuses it, before a client can see the bug.
        boolean refused = mutant == Mutant.FORGETS_DELETIONS && ended.output().contains("snapshot is damaged");
        String claim = refused ? "No node exited" : CLAIMS.getOrDefault(mutant, "");
        assertThat(ended.output()).contains("BROKEN    " + claim);
    }
}
