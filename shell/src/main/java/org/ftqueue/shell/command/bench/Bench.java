package org.ftqueue.shell.command.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Pop;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.shell.load.LoadClients;

/** The clients of a benchmark, connected; each run has a queue of its own, which is destroyed afterwards. */
final class Bench implements AutoCloseable {
    private static final Duration BETWEEN_REPORTS = Duration.ofMillis(100);

    private final BenchPlan plan;
    private final LoadClients clients;
    private final byte[] item;

    /** Returns when every client has a session; throws what the first one without says. */
    Bench(BenchPlan plan, List<NodeAddress> nodes, Duration deadline) {
        this.plan = plan;
        this.item = new byte[plan.itemBytes()];
        Arrays.fill(item, (byte) 'x');
        this.clients = new LoadClients(plan.clients(), nodes, deadline);
    }

    /** @param progress is told the milliseconds that have gone by, of warm-up and measurement together */
    BenchRun run(Workload workload, LongConsumer progress) throws InterruptedException {
        FtqClient first = clients.all().get(0);
        QueueRef queue = clients.create(LoadClients.newLabel("bench"));
        try {
            if (workload == Workload.POP) {
                fill(queue, first);
            }
            return measure(workload, queue, progress);
        } finally {
            first.destroy(queue, false).join();
        }
    }

    private BenchRun measure(Workload workload, QueueRef queue, LongConsumer progress) throws InterruptedException {
        long begunNanos = System.nanoTime();
        long startNanos = begunNanos + TimeUnit.SECONDS.toNanos(plan.warmupSeconds());
        Measurement measurement = new Measurement(startNanos, startNanos + TimeUnit.SECONDS.toNanos(plan.seconds()));
        List<CompletableFuture<Void>> loops = new ArrayList<>();
        for (FtqClient client : clients.all()) {
            for (int i = 0; i < plan.outstanding(); i++) {
                loops.add(new ClosedLoop(client, commands(workload, queue), measurement).start());
            }
        }
        while (!measurement.over()) {
            TimeUnit.NANOSECONDS.sleep(BETWEEN_REPORTS.toNanos());
            progress.accept(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNanos));
        }
        CompletableFuture.allOf(loops.toArray(CompletableFuture<?>[]::new)).join();
        return BenchRun.of(workload, plan, measurement);
    }

    private Supplier<QueueCommand> commands(Workload workload, QueueRef queue) {
        Push push = new Push(queue, List.of(item));
        Pop pop = new Pop(queue, 1, false);
        return switch (workload) {
            case PUSH -> () -> push;
            case POP -> () -> pop;
            case PAIRS ->
                new Supplier<>() {
                    private boolean pushed;

                    @Override
                    public QueueCommand get() {
                        pushed = !pushed;
                        return pushed ? push : pop;
                    }
                };
        };
    }

    private void fill(QueueRef queue, FtqClient client) {
        int fitting = QueueCommand.MAX_BATCH_BYTES / Math.max(1, item.length);
        int batch = Math.max(1, Math.min(QueueCommand.MAX_BATCH, fitting));
        for (long left = plan.prefillItems(); left > 0; left -= batch) {
            client.push(queue, Collections.nCopies((int) Math.min(batch, left), item))
                    .join();
        }
    }

    @Override
    public void close() {
        clients.close();
    }
}
