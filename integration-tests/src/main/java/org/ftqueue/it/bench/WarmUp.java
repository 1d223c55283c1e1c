package org.ftqueue.it.bench;

import java.util.List;

/** Runs a load until the compilers of its nodes rest. */
final class WarmUp {
    private static final double RESTING_SHARE = 0.03;
    private static final int TURNS_IN_A_READING = 4;
    private static final int MOST_READINGS = 100;

    private WarmUp() {}

    /** Blocks, and prints how many turns it took and the compilers' last share. After 400 turns it ends with any share. */
    static void untilCompilersRest(String name, LoadTurns load, double turnSeconds, List<Long> pids) throws Exception {
        double share = 1;
        int readings = 0;
        for (; share > RESTING_SHARE && readings < MOST_READINGS; readings++) {
            CompilerTime before = CompilerTime.of(pids);
            for (int turn = 0; turn < TURNS_IN_A_READING; turn++) {
                load.run(turnSeconds);
            }
            share = CompilerTime.of(pids).shareSince(before);
            load.dropPushed();
        }
        System.out.printf(
                "%s: after %d turns, the compilers take %.1f %% of the nodes' CPU time%n",
                name, readings * TURNS_IN_A_READING, 100 * share);
    }
}
