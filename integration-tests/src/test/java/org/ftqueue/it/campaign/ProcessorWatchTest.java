package org.ftqueue.it.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import org.ftqueue.it.check.Verdict;
import org.ftqueue.it.check.progress.CpuShortage;
import org.ftqueue.it.load.Incident;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProcessorWatchTest {
    private static final long SECOND = 1_000_000_000L;

    /** The wait ends at second 100 of the run. */
    @ParameterizedTest
    @CsvSource({"0, 100, true", "90, 95, true", "90, 94, false", "0, 80, false", "100, 200, false"})
    void aTimeoutIsUndecidedOnlyIfItsWaitLackedCpuTime(int from, int to, boolean excused) {
        Incident incident = Incident.of("no answer", new CompletionException(new TimeoutException()));
        long origin = incident.timedOutNanos().orElseThrow() - 100 * SECOND;

        assertThat(ProcessorWatch.verdict(incident, List.of(new CpuShortage(from * SECOND, to * SECOND)), origin))
                .isEqualTo(
                        excused
                                ? new Verdict.Undecided("the run lacked CPU time: no answer")
                                : Verdict.of(List.of("no answer")));
    }

    @Test
    void anyOtherFailureIsAViolationUnderAnyLoad() {
        Incident incident = Incident.of("a wrong item", new IllegalStateException());
        List<CpuShortage> always = List.of(new CpuShortage(0, Long.MAX_VALUE));

        assertThat(ProcessorWatch.verdict(incident, always, System.nanoTime() - 100 * SECOND))
                .isEqualTo(Verdict.of(List.of("a wrong item")));
    }
}
