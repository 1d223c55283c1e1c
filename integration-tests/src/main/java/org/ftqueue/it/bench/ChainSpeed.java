package org.ftqueue.it.bench;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Rate;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.client.Worker;
import org.ftqueue.it.process.Distribution;

/**
 * Measures work in which each job waits for the acknowledgement of the one before, in turn with the nodes of the baseline. Both sides have
 * this version's client.
 */
public final class ChainSpeed {
    private static final int JOBS = 100;
    private static final byte[] JOB = new byte[200];
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private ChainSpeed() {}

    private enum Chain {
        ONE_SLOT("a worker with one slot", 1),
        GROUP("one ordered group, a worker with four slots", 4),
        LIMIT("a queue with one lease at a time, a worker with four slots", 4),
        RESULT("a push, and the wait for its result", 4);

        private final String text;
        private final int slots;

        Chain(String text, int slots) {
            this.text = text;
            this.slots = slots;
        }
    }

    private static final class Side implements AutoCloseable {
        private final Chain chain;
        private final FtqClient producer;
        private final FtqClient consumer;
        private final QueueRef queue;
        private final Worker worker;
        private final Semaphore begun = new Semaphore(0);

        Side(FtqSystem nodes, Chain chain) {
            this.chain = chain;
            producer = nodes.client();
            consumer = nodes.client();
            queue = QueueRef.of(producer.create(Label.of(chain.name())).join());
            if (chain == Chain.RESULT) {
                producer.configure(QueueCommand.Configure.keepDone(queue, TIMEOUT.toMillis()))
                        .join();
            } else if (chain == Chain.LIMIT) {
                producer.configure(QueueCommand.Configure.pace(queue, Rate.NONE, 1))
                        .join();
            }
            worker = consumer.work(WorkOptions.of(chain.name()).withParallel(chain.slots), item -> {
                if (chain == Chain.RESULT) {
                    item.result("done");
                }
                begun.release();
            });
        }

        double jobsPerSecond() {
            long start = System.nanoTime();
            if (chain == Chain.RESULT) {
                for (int job = 0; job < JOBS; job++) {
                    pushAndReadResult();
                }
            } else {
                PushOptions options = chain == Chain.GROUP ? PushOptions.NONE.inGroup(Label.of("g")) : PushOptions.NONE;
                producer.push(queue, Collections.nCopies(JOBS, JOB), options).join();
            }
            begun.acquireUninterruptibly(JOBS);
            return JOBS / OutageRun.secondsSince(start);
        }

        private void pushAndReadResult() {
            ItemId id = producer.pushForIds(queue, List.of(JOB), PushOptions.NONE)
                    .join()
                    .ids()
                    .get(0);
            if (producer.status(queue, id, TIMEOUT).join().state() != ItemState.DONE) {
                throw new IllegalStateException("job " + id + " is not done");
            }
        }

        @Override
        public void close() {
            worker.close();
            consumer.close();
            producer.close();
        }
    }

    /** Prints a table. The argument is the number of pairs. */
    public static void main(String[] args) {
        int pairs = args.length > 0 ? Integer.parseInt(args[0]) : 16;
        Distribution baseline = Distribution.baseline()
                .orElseThrow(() -> new IllegalArgumentException("name another distribution with -Dftq.baseline=DIR"));
        Table table = new Table("load | jobs, and their ratio to the baseline");
        try (FtqSystem ours = new FtqSystem(Distribution.ofSystemProperty());
                FtqSystem other = new FtqSystem(baseline)) {
            for (Chain chain : Chain.values()) {
                try (Side measured = new Side(ours, chain);
                        Side compared = new Side(other, chain)) {
                    table.row(
                            "%s | %s",
                            chain.text, Pairs.compare(pairs, measured::jobsPerSecond, compared::jobsPerSecond));
                }
            }
        }
        System.out.print("\n" + table);
        System.exit(0);
    }
}
