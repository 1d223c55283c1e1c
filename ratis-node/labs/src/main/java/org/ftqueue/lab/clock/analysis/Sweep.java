package org.ftqueue.lab.clock.analysis;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Consumer;
import org.ftqueue.lab.clock.RunSettings;

/**
 * A grid of virtual runs: one slow machine, all others at one faster rate.
 *
 * @param slowRates ticks per second of the slow machine
 * @param fastRates of the others; cells with a fast machine that is slower than the slow one are left out
 * @param dice      numbers of sides
 * @param machines  numbers of machines
 * @param runs      seeds per cell, counted from {@code firstSeed}; at least 2, for an interval
 * @param seconds   of each run; at least 4, for a second half
 */
public record Sweep(
        List<Integer> slowRates,
        List<Integer> fastRates,
        List<Integer> dice,
        List<Integer> machines,
        int runs,
        long firstSeed,
        long seconds) {

    public Sweep {
        slowRates = slowRates.stream().sorted().toList();
        fastRates = List.copyOf(fastRates);
        dice = List.copyOf(dice);
        machines = List.copyOf(machines);
        if (runs < 2 || seconds < 4) {
            throw new IllegalArgumentException(
                    "a sweep needs at least 2 runs of 4 seconds, not %d of %d".formatted(runs, seconds));
        }
    }

    /** One point of the grid. The slow machine is the first. */
    public record Cell(int machines, int die, int fastRate, int slowRate, OverRuns measured) {
        /**
         * Of what the slow machine can take. A queue that only goes up and down by a message ends half of its runs above
         * where it was in the middle, and in a grid of hundreds of cells some of them do so in nearly all runs: an interval
         * alone would call those growth.
         */
        private static final double NEGLIGIBLE_SHARE = 0.01;

        /** The queue still grows in the second half, by more than chance explains and by enough to matter. */
        public boolean fallsBehind() {
            return slow().queueGrowth().low() > NEGLIGIBLE_SHARE * slowRate;
        }

        public OverRuns.Machine slow() {
            return measured.machines().get(0);
        }
    }

    /** All cells, by machines, die, fast rate, slow rate. */
    public record Grid(List<Cell> cells) {
        public Grid {
            cells = List.copyOf(cells);
        }

        /** The lowest slow rate from which on the slow machine keeps up, if there is one. */
        public OptionalInt keepsUpFrom(int machines, int die, int fastRate) {
            OptionalInt lowest = OptionalInt.empty();
            for (Cell cell : cells) {
                if (cell.machines == machines && cell.die == die && cell.fastRate == fastRate) {
                    if (cell.fallsBehind()) {
                        lowest = OptionalInt.empty();
                    } else if (lowest.isEmpty()) {
                        lowest = OptionalInt.of(cell.slowRate);
                    }
                }
            }
            return lowest;
        }
    }

    /** How many cells the grid has. */
    public int size() {
        long pairs = fastRates.stream()
                .mapToLong(
                        fast -> slowRates.stream().filter(slow -> slow <= fast).count())
                .sum();
        return Math.toIntExact(pairs * dice.size() * machines.size());
    }

    /**
     * Makes all runs on the calling thread; the same sweep gives the same grid.
     *
     * @param found gets each cell as soon as it is known; what it throws ends the sweep
     */
    public Grid run(Consumer<Cell> found) {
        List<Cell> cells = new ArrayList<>();
        for (int count : machines) {
            for (int sides : dice) {
                for (int fast : fastRates) {
                    slowRates.stream()
                            .filter(slow -> slow <= fast)
                            .map(slow -> cell(count, sides, fast, slow))
                            .peek(found)
                            .forEach(cells::add);
                }
            }
        }
        return new Grid(cells);
    }

    private Cell cell(int count, int sides, int fast, int slow) {
        RunSettings settings = settings(count, sides, fast, slow, seconds);
        return new Cell(count, sides, fast, slow, OverRuns.virtual(settings, firstSeed, runs));
    }

    static RunSettings settings(int machines, int die, int fastRate, int slowRate, long seconds) {
        List<Integer> rates = new ArrayList<>(Collections.nCopies(machines, fastRate));
        rates.set(0, slowRate);
        return RunSettings.of(rates, seconds).withDie(die);
    }
}
