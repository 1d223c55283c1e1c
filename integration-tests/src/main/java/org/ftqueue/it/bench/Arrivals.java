package org.ftqueue.it.bench;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.it.process.Python;

/**
 * One queue with four idle workers, and jobs that arrive at random. A job has the time at which its push was due, so a producer that
 * falls behind hides nothing. Java and Python read the same monotonic clock on Linux.
 */
final class Arrivals implements AutoCloseable {
    private static final int WORKERS = 4;
    private static final int JOB_BYTES = 200;
    private static final double TICK_MILLIS = 10;
    private static final int LONE_JOBS = 1_000;
    private static final double RESTING_SHARE = 0.05;

    private final JobSystem system;
    private final Function<byte[], CompletableFuture<?>> push;
    private final BlockingQueue<Long> waitNanos = new LinkedBlockingQueue<>();
    private final List<Process> processes = new ArrayList<>();

    /**
     * Milliseconds until each handler began; the servers' CPU time without their compilers, and their entries, for a job; and how busy all
     * processes kept the cores.
     */
    record Turn(List<Double> waits, double cpuMillis, double entries, double percentBusy) {}

    Arrivals(JobSystem system, boolean python) throws Exception {
        this.system = system;
        String queue = python ? "python" : "java";
        this.push = system.producer(queue);
        for (int worker = 0; worker < WORKERS; worker++) {
            if (python) {
                startPython(queue);
            } else {
                system.work(
                        queue,
                        job -> waitNanos.add(
                                System.nanoTime() - Long.parseLong(new String(job, StandardCharsets.UTF_8).strip())));
            }
        }
    }

    private void startPython(String queue) throws IOException {
        String script = Python.project().resolve("tests/ordinary_worker.py").toString();
        Process process = Python.withSources()
                .command(script, system.address(), queue, Integer.toString(JobSystem.PLACES))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        processes.add(process);
        DaemonThreads.named("waits")
                .newThread(
                        () -> process.inputReader().lines().map(Long::valueOf).forEach(waitNanos::add))
                .start();
    }

    /**
     * Runs jobs until the servers' compilers rest, or the time is over. Most come one at a time, which makes most entries.
     *
     * @return the compilers' last share of the CPU time
     */
    double warmUp(double mostSeconds) throws Exception {
        long begun = System.nanoTime();
        double share;
        do {
            CompilerTime before = CompilerTime.of(system.pids());
            for (int job = 0; job < LONE_JOBS; job++) {
                push.apply(job(System.nanoTime())).join();
                nextWaitMillis();
            }
            turn(300, 0.5, 0);
            turn(30, 0.3, 0);
            share = CompilerTime.of(system.pids()).shareSince(before);
        } while (share > RESTING_SHARE && System.nanoTime() - begun < mostSeconds * 1e9);
        return share;
    }

    private static byte[] job(long dueNanos) {
        return (dueNanos + " ".repeat(JOB_BYTES)).substring(0, JOB_BYTES).getBytes(StandardCharsets.UTF_8);
    }

    private double nextWaitMillis() throws InterruptedException {
        Long nanos = waitNanos.poll(1, TimeUnit.MINUTES);
        if (nanos == null) {
            throw new IllegalStateException("a job has not begun within a minute");
        }
        return nanos / 1e6;
    }

    /** Blocks until all jobs have begun. Equal seeds give equal arrivals. */
    Turn turn(double perSecond, double seconds, long seed) throws Exception {
        int jobs = (int) Math.ceil(perSecond * seconds);
        Random random = new Random(seed);
        List<Long> pids = system.pids();
        double entries = system.entries();
        CompilerTime before = CompilerTime.of(pids);
        HostTime host = HostTime.now();
        List<CompletableFuture<?>> pushes = new ArrayList<>();
        long due = System.nanoTime();
        while (pushes.size() < jobs) {
            due += (long) (random.nextExponential() / perSecond * 1e9);
            byte[] job = job(due);
            while (due - System.nanoTime() > 0) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
            pushes.add(push.apply(job));
        }
        pushes.forEach(CompletableFuture::join);
        List<Double> waits = new ArrayList<>();
        while (waits.size() < jobs) {
            waits.add(nextWaitMillis());
        }
        double busy = HostTime.now().percentBusySince(host);
        CompilerTime after = CompilerTime.of(pids);
        long ticks = after.allTicks() - before.allTicks() - (after.compilerTicks() - before.compilerTicks());
        return new Turn(waits, ticks * TICK_MILLIS / jobs, (system.entries() - entries) / jobs, busy);
    }

    @Override
    public void close() {
        processes.forEach(process -> process.toHandle().destroyForcibly());
    }
}
