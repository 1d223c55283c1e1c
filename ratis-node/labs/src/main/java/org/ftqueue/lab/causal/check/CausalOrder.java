package org.ftqueue.lab.causal.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ftqueue.lab.causal.Version;

/**
 * What precedes what in a history: the order of each session, what was written before what read it, and what follows from
 * these (Ahamad et al.: Causal Memory, 1995). Kept as one vector clock for each operation, so that it costs operations
 * times sessions.
 */
final class CausalOrder {
    private final List<Operation> operations;
    private final Map<Version, Integer> writes = new HashMap<>();
    private final Map<String, Integer> sessionIds = new LinkedHashMap<>();
    private final List<List<Integer>> sessions = new ArrayList<>();
    private final int[] places;
    private final int[][] clocks;

    private CausalOrder(History history) {
        operations = history.operations();
        places = new int[operations.size()];
        clocks = new int[operations.size()][];
    }

    /** @throws Violation if there is none: a version that nobody wrote, or two did, or a circle */
    static CausalOrder of(History history) {
        CausalOrder order = new CausalOrder(history);
        order.findWritesAndSessions();
        order.fillClocks();
        return order;
    }

    private void findWritesAndSessions() {
        for (int i = 0; i < operations.size(); i++) {
            Operation operation = operations.get(i);
            if (operation.isWrite()) {
                Integer other = writes.put(operation.version(), i);
                Violation.unless(other == null, "two writes have version %s", operation.version());
            }
            int id = sessionIds.computeIfAbsent(operation.session(), first -> sessionIds.size());
            if (id == sessions.size()) {
                sessions.add(new ArrayList<>());
            }
            sessions.get(id).add(i);
            places[i] = sessions.get(id).size();
        }
    }

    private void fillClocks() {
        Precedence direct = direct();
        int[] sorted = direct.sorted();
        Violation.unless(
                sorted.length == operations.size(),
                "CyclicCO: what was read was written after, and because of, the read");
        for (int i : sorted) {
            int[] clock = new int[sessions.size()];
            for (int before : direct.before(i)) {
                for (int session = 0; session < clock.length; session++) {
                    clock[session] = Math.max(clock[session], clocks[before][session]);
                }
            }
            clock[session(i)] = places[i];
            clocks[i] = clock;
        }
    }

    /** Session order and reads-from. */
    Precedence direct() {
        Precedence direct = new Precedence(operations.size());
        for (List<Integer> session : sessions) {
            for (int place = 1; place < session.size(); place++) {
                direct.add(session.get(place - 1), session.get(place));
            }
        }
        for (int i = 0; i < operations.size(); i++) {
            if (operations.get(i).isReadOfAValue()) {
                direct.add(writeOf(i), i);
            }
        }
        return direct;
    }

    /** What a read of a value has read. */
    int writeOf(int read) {
        Operation operation = operations.get(read);
        Integer write = writes.get(operation.version());
        Violation.unless(
                write != null && operations.get(write).key().equals(operation.key()),
                "ThinAirRead: no client wrote what %s saw",
                operation);
        return write;
    }

    int session(int operation) {
        return sessionIds.get(operations.get(operation).session());
    }

    int sessions() {
        return sessions.size();
    }

    /** The operations of a session, in its order. */
    List<Integer> operationsOf(int session) {
        return sessions.get(session);
    }

    /** How many operations of the session precede this one, itself included if it is of the session. */
    int known(int operation, int session) {
        return clocks[operation][session];
    }

    boolean precedes(int one, int other) {
        return one != other && clocks[other][session(one)] >= places[one];
    }

    Operation operation(int index) {
        return operations.get(index);
    }

    int size() {
        return operations.size();
    }

    /** Index of the write of this version; null if nobody wrote it. */
    Integer write(Version version) {
        return writes.get(version);
    }
}
