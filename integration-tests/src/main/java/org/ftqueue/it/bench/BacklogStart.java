package org.ftqueue.it.bench;

/** Measures whether workers meet a pause when they begin on a backlog that was just pushed. */
final class BacklogStart {
    private static final int CLIENTS = 64;
    private static final int PUSHES_IN_FLIGHT = 4_096;
    private static final double SECONDS = 2;

    /** None, since the first takes are the subject. */
    private static final double SETTLING_SECONDS = 0;

    private BacklogStart() {}

    /** Blocks, and returns the p99 of a take with its acknowledgement, divided by the median. */
    static double slowness(LinkedSystem system) throws Exception {
        byte[] item = new byte[1024];
        try (Target.Purgeable target = system.connectTo(system.leader(), CLIENTS)) {
            target.purge();
            ClosedLoop.run(slot -> ((Target.OfItems) target).push(slot, item), PUSHES_IN_FLIGHT, 1, SECONDS);
            ClosedLoop.Figures work =
                    ClosedLoop.run(((Target.Workers) target)::work, CLIENTS, SETTLING_SECONDS, SECONDS);
            return work.p99Micros() / work.p50Micros();
        }
    }
}
