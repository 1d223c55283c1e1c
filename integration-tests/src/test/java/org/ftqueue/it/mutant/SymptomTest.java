package org.ftqueue.it.mutant;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.ftqueue.it.campaign.Recorded;
import org.ftqueue.it.campaign.Recorded.Judgement;
import org.ftqueue.it.check.Verdict;
import org.ftqueue.it.check.progress.CpuShortage;
import org.ftqueue.it.check.progress.Delay;
import org.junit.jupiter.api.Test;

class SymptomTest {
    private static final String TWICE = "a schedule fired twice for 2026-01-01T00:00:03Z: items 1-2 and 1-3";
    private static final String CRASH = "n2 exited by itself with code 70:\n\njava.lang.NullPointerException";

    private static String broken(String claim, String... reasons) {
        return new Judgement(claim, Verdict.of(List.of(reasons))).text();
    }

    private static List<Mutant> caughtBy(String output) {
        return Stream.of(Mutant.values())
                .filter(mutant -> Symptom.of(mutant).isIn(output))
                .toList();
    }

    @Test
    void aViolationCatchesOnlyItsMutantAlsoBesideACrash() {
        assertThat(caughtBy(broken(Recorded.INCIDENTS_CLAIM, CRASH, TWICE))).containsExactly(Mutant.FIRES_TWICE);
    }

    @Test
    void aCrashCatchesNoMutant() {
        String output = broken(Recorded.REPLICAS_CLAIM, "the cluster did not come back: " + CRASH)
                + broken(Recorded.INCIDENTS_CLAIM, CRASH, "n1 logged: java.lang.OutOfMemoryError");
        assertThat(caughtBy(output)).isEmpty();
    }

    @Test
    void anotherViolationOfTheSameClaimCatchesNoMutant() {
        String output = broken(Recorded.QUEUES_CLAIM, "invented: c1#1 pop 1 1 = [7] took 7, which nobody pushed there")
                + broken(
                        Recorded.INCIDENTS_CLAIM,
                        "a schedule skipped 2026-01-01T00:00:03Z",
                        "queue 'standing' with the items from 1 to before 9 got no answer while all nodes ran");
        assertThat(caughtBy(output)).isEmpty();
    }

    @Test
    void theTextCountsOnlyBelowItsClaim() {
        String elsewhere = broken(Recorded.REPLICAS_CLAIM, TWICE);
        assertThat(caughtBy(elsewhere + broken(Recorded.INCIDENTS_CLAIM, CRASH) + elsewhere + TWICE))
                .isEmpty();
    }

    @Test
    void anUndecidedBoundCatchesNoMutant() {
        String claim = "While a majority was healthy, requests were answered within 10 s";
        long nanos = 2 * Delay.BOUND.toNanos();
        List<Delay> stop = List.of(new Delay(0, nanos, "no push was acknowledged"));
        Verdict onIdleMachine = Delay.verdict(stop, List.of());
        Verdict onBusyMachine = Delay.verdict(stop, List.of(new CpuShortage(0, nanos)));

        assertThat(caughtBy(new Judgement(claim, onIdleMachine).text())).contains(Mutant.LEADS_ON_HUNG_DISK);
        assertThat(caughtBy(new Judgement(claim, onBusyMachine).text())).isEmpty();
    }
}
