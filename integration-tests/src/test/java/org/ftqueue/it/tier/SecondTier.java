package org.ftqueue.it.tier;

import java.util.List;

/** The kinds of fault and the mutants that {@code .ci/run} runs on processes. The others are in {@code MemoryRun} or {@code .ci/slices}. */
public final class SecondTier {
    /** Some of each family: processes, disks, chunks, pauses and links. */
    public static final List<String> FAULTS = List.of(
            "kill-leader",
            "torn-write",
            "kill-on-full-disk",
            "stall-disk",
            "lose-disk",
            "flip-chunks",
            "pause-leader",
            "isolate-leader",
            "reset-connections",
            "lost-answers",
            "long-absence");

    /** It runs on processes as well as in memory, to show that a fault run can fail. One fault is enough to catch it. */
    public static final List<String> MUTANTS = List.of("counts-one-delivery");

    private SecondTier() {}
}
