package org.ftqueue.shell.command.labs.clocks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RunSeedsTest {

    @Test
    void differentSeedsShareNoRun() {
        LongStream runs = LongStream.rangeClosed(-3, 3)
                .map(seed -> RunSeeds.first(seed, 20))
                .flatMap(first -> LongStream.range(first, first + 20));
        assertThat(runs).doesNotHaveDuplicates();
    }

    @Test
    void seedOneKeepsTheRunsOfTheNotebook() {
        assertThat(RunSeeds.first(1, 1_000)).isEqualTo(1);
    }
}
