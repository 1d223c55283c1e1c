package org.ftqueue.it.bench.sequencer;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.it.bench.ClosedLoop;
import org.ftqueue.it.bench.FtqSystem;
import org.ftqueue.it.bench.FtqTarget;
import org.ftqueue.it.bench.Runs;
import org.ftqueue.it.bench.Table;
import org.ftqueue.it.bench.Target;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.TestGroup;

/** Pushes through clients, on a sequencer group and on a Raft cluster, each as it ships, in turn. */
final class QueuePushes {
    private static final List<Integer> CLIENTS = List.of(1, 64);
    private static final int MEMBERS = 3;
    private static final double FIRST_WARMUP_SECONDS = 4;
    private static final double WARMUP_SECONDS = 1;
    private static final String RAFT = "Raft";
    private static final String SEQUENCER = "sequencer";

    private final Distribution distribution;
    private final double seconds;
    private final Map<String, Runs> measured = new LinkedHashMap<>();

    QueuePushes(Distribution distribution, double seconds) {
        this.distribution = distribution;
        this.seconds = seconds;
    }

    /** Returns the table. */
    String run(int repetitions) throws InterruptedException {
        for (int repetition = 1; repetition <= repetitions; repetition++) {
            try (FtqSystem raft = new FtqSystem(distribution)) {
                measure(RAFT, raft.addresses());
            }
            try (TestGroup group = TestGroup.of(distribution, MEMBERS).start()) {
                measure(SEQUENCER, group.addresses());
            }
        }
        return table();
    }

    private void measure(String ordering, List<NodeAddress> addresses) throws InterruptedException {
        try (Target target = FtqTarget.connect(addresses, CLIENTS.get(CLIENTS.size() - 1))) {
            ClosedLoop.run(target::push, CLIENTS.get(CLIENTS.size() - 1), FIRST_WARMUP_SECONDS, 0);
        }
        for (int clients : CLIENTS) {
            try (Target target = FtqTarget.connect(addresses, clients)) {
                ClosedLoop.Figures figures = ClosedLoop.run(target::push, clients, WARMUP_SECONDS, seconds);
                measured.computeIfAbsent(ordering + clients, none -> new Runs())
                        .add("pushes of " + clients + " clients | " + ordering, figures);
            }
        }
    }

    private String table() {
        Table table = new Table(
                "clients, 1 outstanding each | ordering | pushes/s, median (min to max) | p50 ms | p99 ms | of Raft");
        for (int clients : CLIENTS) {
            double raft = measured.get(RAFT + clients).rate();
            for (String ordering : List.of(RAFT, SEQUENCER)) {
                Runs runs = measured.get(ordering + clients);
                table.row("%d | %s | %s | %.2f", clients, ordering, runs.cells(), runs.rate() / raft);
            }
        }
        return table.toString();
    }
}
