package org.ftqueue.it.campaign;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.ftqueue.it.check.progress.Delay;
import org.ftqueue.it.check.progress.NodeView.Readyz;
import org.ftqueue.it.check.progress.Observation;
import org.ftqueue.it.load.Load;
import org.ftqueue.it.process.TestCluster;

/** Observes a cluster under load five times a second, on a thread of its own. Its methods are for the thread of the run. */
final class ProgressObserver implements AutoCloseable {
    private static final int INTERVAL_MILLIS = 200;
    private static final int POLL_MILLIS = 20;

    /** Beyond the bound, since a stop can begin some time after its fault. */
    private static final Duration LONGEST_WAIT = Delay.BOUND.plusSeconds(5);

    private final TestCluster cluster;
    private final Load load;
    private final LongSupplier clock;
    private final Consumer<Observation> observations;
    private final List<NodeProber> probers;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "progress-observer"));
    private final Future<?> observing;
    private volatile Optional<Observation> latest = Optional.empty();

    /** Starts to observe. {@code observations} is called on the observer's thread, and only while the load sends requests. */
    ProgressObserver(TestCluster cluster, Load load, LongSupplier clock, Consumer<Observation> observations) {
        this.cluster = cluster;
        this.load = load;
        this.clock = clock;
        this.observations = observations;
        probers = cluster.nodes().stream()
                .map(node -> new NodeProber(cluster, node))
                .toList();
        observing = timer.scheduleWithFixedDelay(this::observe, 0, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    private synchronized void observe() {
        if (load.isActive() && !timer.isShutdown()) {
            Observation now = new Observation(
                    clock.getAsLong(),
                    probers.stream().map(NodeProber::poll).toList(),
                    cluster.links().impaired());
            observations.accept(now);
            latest = Optional.of(now);
        }
    }

    /**
     * Blocks while a healthy majority owes progress, so that the end of a fault cannot hide a stop. Returns when each client has had
     * a new push acknowledged and each {@code /readyz} agrees with its node, or when the bound is over. Judges nothing.
     */
    void awaitProgress() throws InterruptedException {
        long since = clock.getAsLong();
        OptionalLong pushed = OptionalLong.empty();
        while (load.isActive() && clock.getAsLong() - since < LONGEST_WAIT.toNanos()) {
            if (pushed.isEmpty()) {
                pushed = load.pushedSince(since);
            }
            Observation now = latest.filter(each -> each.at() > since).orElse(null);
            if (now != null
                    && (now.healthyMajorities().isEmpty()
                            || (pushed.isPresent() && readyzAgrees(now, pushed.getAsLong())))) {
                return;
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    private static boolean readyzAgrees(Observation now, long index) {
        return IntStream.rangeClosed(1, now.nodes().size()).allMatch(number -> {
            boolean progress = now.node(number).reached() >= index;
            return now.node(number).readyz() == Readyz.OK ? progress : !(progress && now.isInHealthyMajority(number));
        });
    }

    /** Stops observing. Throws {@link IllegalStateException} if the observing had failed, since its record is incomplete then. */
    @Override
    public synchronized void close() {
        try {
            if (observing.isDone()) {
                observing.get();
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("the nodes could not be observed: " + e.getCause(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            timer.shutdownNow();
            probers.forEach(NodeProber::close);
        }
    }
}
