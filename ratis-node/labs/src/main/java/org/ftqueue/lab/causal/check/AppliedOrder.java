package org.ftqueue.lab.causal.check;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.ftqueue.lab.causal.Version;

/** Whether each data centre applied each write at most once, and after all writes that precede it. */
final class AppliedOrder {
    private final CausalOrder order;

    /** Of each session the writes, in its order. */
    private final List<List<Integer>> writes = new ArrayList<>();

    private AppliedOrder(CausalOrder order) {
        this.order = order;
        for (int session = 0; session < order.sessions(); session++) {
            writes.add(order.operationsOf(session).stream()
                    .filter(i -> order.operation(i).isWrite())
                    .toList());
        }
    }

    static void check(History history) {
        AppliedOrder applied = new AppliedOrder(CausalOrder.of(history));
        history.applied().forEach(applied::check);
    }

    private void check(int dataCentre, List<History.Applied> applied) {
        int[] appliedOfSession = new int[order.sessions()];
        Set<Version> before = new HashSet<>();
        for (History.Applied one : applied) {
            Integer write = order.write(one.version());
            Violation.unless(
                    write != null, "data centre %s applied %s, which no client wrote", dataCentre, one.version());
            Violation.unless(
                    before.add(one.version()), "data centre %s applied %s twice", dataCentre, order.operation(write));
            for (int session = 0; session < order.sessions(); session++) {
                checkNothingIsMissing(dataCentre, write, session, appliedOfSession[session]);
            }
            appliedOfSession[order.session(write)]++;
        }
    }

    /** @param appliedBefore writes of the session, which are its first ones */
    private void checkNothingIsMissing(int dataCentre, int write, int session, int appliedBefore) {
        if (appliedBefore < writes.get(session).size()) {
            int next = writes.get(session).get(appliedBefore);
            Violation.unless(
                    !order.precedes(next, write),
                    "data centre %s applied %s without %s",
                    dataCentre,
                    order.operation(write),
                    order.operation(next));
        }
    }
}
