package org.ftqueue.shell.command.work.route;

import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;

/**
 * Finds how many requests the application can run at once. Further ones would wait in its socket, get a proxy's timeout, and then still run.
 *
 * <p>The worker begins with one slot. A probe that is answered beside n open requests proves n + 1. Short jobs end before a probe could
 * prove anything, so each prompt outcome adds a slot too. A probe that times out leaves half as many slots as there were open requests;
 * for a minute after that, only probes add slots. Thread-safe.
 */
final class Capacity {
    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** An outcome is prompt if it takes at most so much longer than the fastest probe. */
    private static final long PROMPT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long CAUTION_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long REMINDER_NANOS = TimeUnit.MINUTES.toNanos(10);
    private static final long PAUSE_MILLIS = 1_000;

    /** A probe must not overtake the newest request on the way through a proxy. */
    private static final long HEAD_START_MILLIS = 20;

    private final int parallel;
    private final Consumer<String> remarks;
    private final LongSupplier nanos;

    /** When each open request was sent, by its number. */
    private final NavigableMap<Long, Long> open = new TreeMap<>();

    private IntConsumer listener = slots -> {};
    private int slots = 1;
    private OptionalLong fastestProbeNanos = OptionalLong.empty();
    private long newest;
    private long probedNanos;
    private long fullNanos;
    private long toldNanos;

    /** One request, for its handler's thread. */
    final class Request {
        private long number;

        void sent() {
            number = opened();
        }

        void ended(boolean withOutcome) {
            closed(number, withOutcome);
        }
    }

    Capacity(int parallel, Consumer<String> remarks, LongSupplier nanos) {
        this.parallel = parallel;
        this.remarks = remarks;
        this.nanos = nanos;
        probedNanos = nanos.getAsLong();
        fullNanos = probedNanos - CAUTION_NANOS;
        toldNanos = probedNanos - REMINDER_NANOS;
    }

    /** Gives the number of slots to this listener, now and at each change. It must not block. */
    synchronized void control(IntConsumer setSlots) {
        listener = setSlots;
        listener.accept(slots);
    }

    Request newRequest() {
        return new Request();
    }

    private synchronized long opened() {
        open.put(++newest, nanos.getAsLong());
        if (lacksSlots()) {
            notifyAll();
        }
        return newest;
    }

    private synchronized void closed(long number, boolean withOutcome) {
        Long sent = open.remove(number);
        if (sent != null
                && withOutcome
                && since(sent) < PROMPT_NANOS + fastestProbeNanos.orElse(0)
                && since(fullNanos) >= CAUTION_NANOS) {
            setSlots(slots + 1);
        }
    }

    /** Sends probes until the thread is interrupted. */
    void watch(RouteClient client) {
        try {
            while (true) {
                long last = awaitNeed();
                Thread.sleep(HEAD_START_MILLIS);
                if (openUpTo(last) > 0) {
                    long startNanos = nanos.getAsLong();
                    Exchange probe = client.probe(true);
                    probed(last, probe, since(startNanos));
                    Thread.sleep(probe.isDone() || probe.kind() == Exchange.Kind.TIMEOUT ? 0 : PAUSE_MILLIS);
                }
            }
        } catch (InterruptedException closed) {
            // The worker has ended.
        }
    }

    /** Returns the number of the newest request. */
    private synchronized long awaitNeed() throws InterruptedException {
        while (!needsProbe()) {
            wait(PAUSE_MILLIS);
        }
        return newest;
    }

    synchronized boolean needsProbe() {
        return lacksSlots()
                || (open.size() > 1
                        && since(probedNanos) >= CHECK_NANOS
                        && since(open.firstEntry().getValue()) >= CHECK_NANOS);
    }

    private boolean lacksSlots() {
        return slots < parallel && open.size() >= slots;
    }

    private synchronized int openUpTo(long last) {
        return open.headMap(last, true).size();
    }

    /** Notes the end of a probe that was sent after the request with this number. */
    synchronized void probed(long last, Exchange probe, long tookNanos) {
        int beside = openUpTo(last);
        probedNanos = nanos.getAsLong();
        if (probe.isDone()) {
            fastestProbeNanos = OptionalLong.of(Math.min(tookNanos, fastestProbeNanos.orElse(tookNanos)));
            setSlots(Math.max(slots, beside + 1));
        } else if (probe.kind() == Exchange.Kind.TIMEOUT && beside > 0) {
            fullNanos = probedNanos;
            setSlots(Math.max(1, Math.min(slots, beside) / 2));
            if (since(toldNanos) >= REMINDER_NANOS) {
                toldNanos = probedNanos;
                remarks.accept(
                        "a probe has timed out beside " + beside + (beside == 1 ? " open request" : " open requests")
                                + ", so the application is full, and the worker sends fewer; keep --parallel, over all workers, below"
                                + " PHP-FPM's pm.max_children or puma's threads");
            }
        }
    }

    private void setSlots(int wanted) {
        if (Math.min(wanted, parallel) != slots) {
            slots = Math.min(wanted, parallel);
            listener.accept(slots);
        }
    }

    private long since(long earlier) {
        return nanos.getAsLong() - earlier;
    }
}
