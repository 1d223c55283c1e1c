package org.ftqueue.it.bench;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.statemachine.queue.QueueStateMachine;
import org.ftqueue.statemachine.queue.state.QueueChanges;
import org.ftqueue.wire.queue.QueueOps;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;

/** A push and a pop as the state machine executes them, without log and network, in a short and in a long queue; and their memory. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class ApplySpeed {
    private static final QueueRef QUEUE = QueueRef.of(1);
    private static final byte[] PUSH = QueueOps.encode(new QueueCommand.Push(QUEUE, List.of(Item.of(12_345))));
    private static final byte[] POP = QueueOps.encode(new QueueCommand.Pop(QUEUE, 1, false));

    private static final int ITEM_BYTES = 100;
    private static final int ITEMS = 1_000_000;

    @Param({"10", "10000000"})
    public int depth;

    private QueueStateMachine queues;
    private long index;

    /** @param args repetitions, seconds of each */
    public static void main(String[] args) throws RunnerException {
        int repetitions = args.length > 0 ? Integer.parseInt(args[0]) : 5;
        long seconds = args.length > 1 ? Long.parseLong(args[1]) : 1;
        // Each in a process with the options of a node.
        List<RunResult> results = List.copyOf(new Runner(new OptionsBuilder()
                        .include(ApplySpeed.class.getName())
                        .jvmArgs("-Xmx1g", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1")
                        .forks(repetitions)
                        .warmupIterations(2)
                        .warmupTime(TimeValue.seconds(seconds))
                        .measurementIterations(3)
                        .measurementTime(TimeValue.seconds(seconds))
                        .build())
                .run());
        System.out.printf(
                Locale.ROOT,
                "%nin the long queue as fast as %.2f of the short one%n",
                nanos(results.get(0)) / nanos(results.get(1)));
        printMemory();
    }

    private static void printMemory() {
        ApplySpeed machine = new ApplySpeed();
        machine.depth = 1;
        machine.fill();
        byte[] push = QueueOps.encode(new QueueCommand.Push(QUEUE, List.of(new byte[ITEM_BYTES])));
        long empty = liveBytes();
        for (int i = 0; i < ITEMS; i++) {
            machine.apply(push);
        }
        long held = liveBytes() - empty;
        ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        long before = threads.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < ITEMS; i++) {
            machine.apply(POP);
        }
        System.out.printf(
                "an item of %d bytes takes %d of the heap, and its pop allocates %d%n",
                ITEM_BYTES, held / ITEMS, (threads.getCurrentThreadAllocatedBytes() - before) / ITEMS);
    }

    private static long liveBytes() {
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        memory.gc();
        return memory.getHeapMemoryUsage().getUsed();
    }

    private static double nanos(RunResult result) {
        return result.getPrimaryResult().getScore();
    }

    @Setup
    public void fill() {
        queues = new QueueStateMachine(new QueueChanges() {
            @Override
            public void itemsArrived(int queueId) {}

            @Override
            public void queueDestroyed(int queueId) {}
        });
        apply(QueueOps.encode(new QueueCommand.Create(Label.of("q"))));
        int batch = Math.min(depth, QueueCommand.MAX_BATCH);
        byte[] items = QueueOps.encode(new QueueCommand.Push(QUEUE, Collections.nCopies(batch, Item.of(12_345))));
        for (int pushed = 0; pushed < depth; pushed += batch) {
            apply(items);
        }
    }

    @Benchmark
    public Outcome pushAndPop() {
        apply(PUSH);
        return apply(POP);
    }

    private Outcome apply(byte[] command) {
        Outcome outcome = queues.apply(new Position(++index, 0), 0, command);
        if (!(outcome instanceof Outcome.Applied)) {
            throw new IllegalStateException(outcome.toString());
        }
        return outcome;
    }
}
