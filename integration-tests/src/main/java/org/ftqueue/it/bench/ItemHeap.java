package org.ftqueue.it.bench;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Label;
import org.ftqueue.api.Level;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.statemachine.queue.QueueStateMachine;
import org.ftqueue.statemachine.queue.state.QueueChanges;
import org.ftqueue.wire.queue.QueueOps;

/**
 * Measures the heap that the state machine takes for each item of plain pushes, ready and delayed. Each figure comes from a JVM with
 * the options of a node.
 */
public final class ItemHeap {
    private static final List<Integer> BODY_BYTES = List.of(4, 100, 1024);

    private ItemHeap() {}

    /**
     * Prints a table.
     *
     * @param args items of each measurement
     */
    public static void main(String[] args) throws IOException, InterruptedException {
        int items = args.length > 0 ? Integer.parseInt(args[0]) : 300_000;
        Table table = new Table("item | body bytes | heap bytes");
        for (boolean delayed : List.of(false, true)) {
            for (int bodyBytes : BODY_BYTES) {
                table.row(
                        "%s | %,d | %.1f",
                        delayed ? "delayed" : "ready", bodyBytes, measure(items, bodyBytes, delayed));
            }
        }
        System.out.print(table);
    }

    private static double measure(int items, int bodyBytes, boolean delayed) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of(Distribution.javaExecutable().toString()));
        command.addAll(Distribution.ofSystemProperty().nodeJvmOptions());
        // Otherwise the used heap also counts allocation buffers, and garbage that a full collection leaves in place.
        command.addAll(List.of("-XX:-UseTLAB", "-XX:MarkSweepDeadRatio=0"));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), OneQueue.class.getName()));
        command.addAll(List.of(Integer.toString(items), Integer.toString(bodyBytes), Boolean.toString(delayed)));
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        if (process.waitFor() != 0) {
            throw new IllegalStateException("the measurement failed: " + output);
        }
        return Double.parseDouble(output);
    }

    /** Fills one queue with one push for each item, at 10,000 pushes a second of replicated time. */
    public static final class OneQueue {
        private static final long NANOS_BETWEEN_PUSHES = TimeUnit.MICROSECONDS.toNanos(100);

        private final QueueStateMachine queues = new QueueStateMachine(new QueueChanges() {
            @Override
            public void itemsArrived(int queueId) {}

            @Override
            public void queueDestroyed(int queueId) {}
        });
        private long index;

        private OneQueue() {
            queues.setLevel(Level.NEWEST);
            apply(QueueOps.encode(new QueueCommand.Create(Label.of("q"))));
        }

        /**
         * Prints the bytes of heap for each item.
         *
         * @param args items, bytes of a body, whether the items are delayed
         */
        public static void main(String[] args) {
            int items = Integer.parseInt(args[0]);
            List<byte[]> body = List.of(new byte[Integer.parseInt(args[1])]);
            PushOptions options =
                    PushOptions.NONE.delayedBy(Boolean.parseBoolean(args[2]) ? PushOptions.MAX_MILLIS : 0);
            byte[] push = QueueOps.encode(new QueueCommand.Push(QueueRef.of(1), body, options));
            OneQueue queue = new OneQueue();
            // Loads the classes of a push.
            queue.apply(push);
            long before = liveBytes();
            for (int i = 0; i < items; i++) {
                queue.apply(push);
            }
            long held = liveBytes() - before;
            System.out.println((double) held / (double) (queue.queues.itemCount() - 1));
        }

        private void apply(byte[] command) {
            long stampNanos = ++index * NANOS_BETWEEN_PUSHES;
            queues.timePasses(stampNanos);
            Outcome outcome = queues.apply(new Position(index, 0), stampNanos, command);
            if (!(outcome instanceof Outcome.Applied)) {
                throw new IllegalStateException(outcome.toString());
            }
        }

        private static long liveBytes() {
            MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
            memory.gc();
            return memory.getHeapMemoryUsage().getUsed();
        }
    }
}
