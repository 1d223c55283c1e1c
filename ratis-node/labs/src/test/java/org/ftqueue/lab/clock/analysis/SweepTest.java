package org.ftqueue.lab.clock.analysis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class SweepTest {
    private static final Sweep SWEEP = new Sweep(List.of(3, 1), List.of(2, 6), List.of(10), List.of(3), 8, 1, 600);
    private static final Sweep.Grid GRID = SWEEP.run(cell -> {});

    @Test
    void theGridHasEveryCellWhoseSlowMachineIsSlow() {
        assertThat(GRID.cells())
                .hasSize(SWEEP.size())
                .extracting(cell -> "%d machines, die %d, fast %d, slow %d"
                        .formatted(cell.machines(), cell.die(), cell.fastRate(), cell.slowRate()))
                .containsExactly(
                        "3 machines, die 10, fast 2, slow 1",
                        "3 machines, die 10, fast 6, slow 1",
                        "3 machines, die 10, fast 6, slow 3");
    }

    /** By the equations two machines of 6 send a machine of 1 two messages a second, and two machines of 2 send it 0.64. */
    @Test
    void theSlowMachineKeepsUpFromWhereItShould() {
        assertThat(GRID.keepsUpFrom(3, 10, 2)).isEqualTo(OptionalInt.of(1));
        assertThat(GRID.keepsUpFrom(3, 10, 6)).isEqualTo(OptionalInt.of(3));
        assertThat(GRID.keepsUpFrom(4, 10, 6)).isEmpty();
        Sweep.Cell lost = GRID.cells().get(1);
        assertThat(lost.fallsBehind()).isTrue();
        assertThat(SweepPoint.of(SWEEP, lost).expected().keepsUp()).isFalse();
        assertThat(GRID.cells().get(2).fallsBehind()).isFalse();
    }

    @Test
    void theSameSweepGivesTheSameGrid() {
        assertThat(SWEEP.run(cell -> {})).isEqualTo(GRID);
    }

    @Test
    void aSweepOfOneRunIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Sweep(List.of(1), List.of(6), List.of(10), List.of(3), 1, 1, 60))
                .withMessageContaining("2 runs");
    }
}
