package org.ftqueue.shell.command.labs.clocks;

/** Gives each seed of an experiment or sweep its own block of seeds for its runs, so that different seeds share no run. */
final class RunSeeds {
    private RunSeeds() {}

    /**
     * Returns the seed of the first run; later runs count up from it. Seed 1 has the runs 1, 2, 3 …, which the notebook reports.
     *
     * @param mostRuns the largest number of runs that the command accepts
     */
    static long first(long seed, int mostRuns) {
        return (seed - 1) * mostRuns + 1;
    }
}
