package org.ftqueue.it.bench.wire;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** One part of the comparison: some operations, each by several kinds of clients, and what was measured of them. */
final class Part {
    private static final List<Integer> CLIENTS = List.of(1, 64);
    private static final double WARM_UP_SECONDS = 0.1;

    private final String title;
    private final List<List<Subject>> operations;
    private final List<Bytes> bytes = new ArrayList<>();
    private final List<Run> runs = new ArrayList<>();

    /** @param operations of each operation its subjects; the first is what the others are compared with */
    Part(String title, List<List<Subject>> operations) {
        this.title = title;
        this.operations = operations;
    }

    /** Everything for a moment, for the compilers of the nodes and of this process. */
    void warmUp(MeasuredCluster cluster) throws InterruptedException {
        for (List<Subject> subjects : operations) {
            for (Subject subject : subjects) {
                new Measurement(cluster, subject).run(64, WARM_UP_SECONDS);
            }
        }
    }

    void countBytes(MeasuredCluster cluster) throws InterruptedException {
        for (List<Subject> subjects : operations) {
            for (Subject subject : subjects) {
                bytes.add(new Measurement(cluster, subject).bytes());
            }
        }
    }

    /** Everything once; the subjects of an operation take turns, in another order in each repetition. */
    void measure(MeasuredCluster cluster, int repetition, double seconds) throws InterruptedException {
        for (List<Subject> subjects : operations) {
            for (int clients : CLIENTS) {
                for (int turn = 0; turn < subjects.size(); turn++) {
                    Subject subject = subjects.get((repetition + turn) % subjects.size());
                    Run run = new Measurement(cluster, subject).run(clients, seconds);
                    runs.add(run);
                    System.err.printf(
                            Locale.ROOT,
                            "%d | %s | %d | %.0f/s | p50 %.2f ms | p99 %.2f ms%n",
                            repetition + 1,
                            subject,
                            clients,
                            run.operationsPerSecond(),
                            run.p50Millis(),
                            run.p99Millis());
                }
            }
        }
    }

    /** As Markdown, with a heading. */
    String text() {
        return "### " + title + "\n\n" + Tables.ofBytes(bytes) + "\n" + Tables.ofSpeed(runs);
    }
}
