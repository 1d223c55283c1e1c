package org.ftqueue.shell.command.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.ftqueue.shell.environment.TestEnvironment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckRunnerTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    @TempDir
    private Path state;

    @Test
    void rowsComeInTheOrderOfTheChecks() throws InterruptedException {
        CountDownLatch secondIsDone = new CountDownLatch(1);
        Check first = new Fake("first", () -> {
            secondIsDone.await();
            return List.of(new Finding("first", "s", Verdict.OK, "waited for the second", ""));
        });
        Check second = new Fake("second", () -> {
            secondIsDone.countDown();
            return List.of(
                    new Finding("second", "s", Verdict.OK, "a", ""), new Finding("second", "s", Verdict.OK, "b", ""));
        });
        assertThat(CheckRunner.of(List.of(first, second), LONG))
                .extracting(Finding::check)
                .containsExactly("first", "second", "second");
    }

    @Test
    void aCheckThatHangsIsARowAndHoldsUpNobody() throws InterruptedException {
        CountDownLatch never = new CountDownLatch(1);
        Check hangs = new Fake("hangs", () -> {
            never.await();
            return List.of();
        });
        Check works = new Fake("works", () -> List.of(new Finding("works", "s", Verdict.OK, "f", "")));
        List<Finding> findings = CheckRunner.of(List.of(works, hangs), Duration.ofMillis(200));
        assertThat(findings).hasSize(2);
        assertThat(findings.get(1).verdict()).isEqualTo(Verdict.WARNING);
        assertThat(findings.get(1).finding()).isEqualTo("not known: it took longer than 200 ms");
    }

    @Test
    void aCheckThatThrowsIsARow() throws InterruptedException {
        Check throwing = new Fake("throws", () -> {
            throw new IOException("bad disk");
        });
        assertThat(CheckRunner.of(List.of(throwing), LONG))
                .extracting(Finding::finding)
                .containsExactly("not known: java.io.IOException: bad disk");
    }

    @Test
    void theReportIsAsBadAsItsWorstRow() {
        Finding ok = new Finding("a", "s", Verdict.OK, "f", "");
        Finding warning = new Finding("b", "s", Verdict.WARNING, "f", "wait");
        Finding failed = new Finding("c", "s", Verdict.FAILED, "f", "act");
        assertThat(new Report(List.of()).verdict()).isEqualTo(Verdict.OK);
        assertThat(new Report(List.of(ok, warning)).verdict()).isEqualTo(Verdict.WARNING);
        Report worst = new Report(List.of(warning, failed, ok));
        assertThat(worst.verdict()).isEqualTo(Verdict.FAILED);
        assertThat(worst.remedies()).containsExactly("failed: c s: f", "  act", "warning: b s: f", "  wait");
    }

    @Test
    void whatIsNotWellHasARemedy() {
        assertThatThrownBy(() -> new Finding("a", "s", Verdict.WARNING, "f", ""))
                .isInstanceOf(IllegalArgumentException.class);
        assertThat(new Report(List.of(new Finding("a", "s", Verdict.OK, "f", "r"))).remedies())
                .containsExactly("note: a s: f", "  r");
    }

    @Test
    void withoutAClusterTheMachineIsLookedAt() throws InterruptedException {
        Subject machine = Subject.of(new TestEnvironment(state).build(), Optional.empty(), Optional.empty());
        assertThat(Doctor.examine(machine, LONG).findings())
                .extracting(Finding::check)
                .containsExactly("java", "java", "open files", "clock", "state", "disk", "disk", "fsync");
    }

    private record Fake(String name, Callable<List<Finding>> work) implements Check {
        @Override
        public String subject() {
            return "s";
        }

        @Override
        public List<Finding> examine() throws Exception {
            return work.call();
        }
    }
}
