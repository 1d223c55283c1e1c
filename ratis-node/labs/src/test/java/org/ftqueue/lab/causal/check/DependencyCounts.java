package org.ftqueue.lab.causal.check;

/**
 * How many others the writes of a history depend on: the nearest, which they list, against all that precede them, which
 * they would list if nothing were left out (COPS-GT in Lloyd et al., SOSP 2011).
 *
 * @param nearest listed by all writes together
 * @param all     pairs of a write and one that precedes it causally
 */
public record DependencyCounts(long writes, long nearest, long all) {

    /**
     * @param nearest sum of the sizes of {@link org.ftqueue.lab.causal.Write#dependencies()} of the history's writes
     * @throws Violation if the history has no causal order
     */
    public static DependencyCounts of(History history, long nearest) {
        CausalOrder order = CausalOrder.of(history);
        long[][] writesOfSession = new long[order.sessions()][];
        for (int session = 0; session < order.sessions(); session++) {
            writesOfSession[session] = writesThrough(order, session);
        }
        long writes = 0;
        long all = 0;
        for (int i = 0; i < order.size(); i++) {
            if (order.operation(i).isWrite()) {
                writes++;
                for (int session = 0; session < order.sessions(); session++) {
                    all += writesOfSession[session][order.known(i, session)];
                }
                all--; // itself
            }
        }
        return new DependencyCounts(writes, nearest, all);
    }

    /** How many of the first operations of the session are writes, for each number of them. */
    private static long[] writesThrough(CausalOrder order, int session) {
        long[] writes = new long[order.operationsOf(session).size() + 1];
        for (int place = 1; place < writes.length; place++) {
            int operation = order.operationsOf(session).get(place - 1);
            writes[place] = writes[place - 1] + (order.operation(operation).isWrite() ? 1 : 0);
        }
        return writes;
    }

    /** 0 if there are no writes. */
    public double nearestPerWrite() {
        return writes == 0 ? 0 : (double) nearest / writes;
    }

    /** 0 if there are no writes. */
    public double allPerWrite() {
        return writes == 0 ? 0 : (double) all / writes;
    }
}
