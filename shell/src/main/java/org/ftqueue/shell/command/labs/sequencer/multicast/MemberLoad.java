package org.ftqueue.shell.command.labs.sequencer.multicast;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.ftqueue.internal.env.DaemonThreads;

/** What one member sends, and what comes of it: warm-up, low load, full load, one after the other. */
final class MemberLoad {
    /** So many of its own messages a member has on their way while it warms up. */
    private static final int WARMUP_WINDOW = 500;

    private static final long BETWEEN_LOOKS_NANOS = 100_000;
    private static final int BETWEEN_COUNTS = 16;

    /** Where patience ends; what is still on its way then is told. */
    private static final int DRAIN_SECONDS = 5;

    private static final int BARRIER_SECONDS = 60;

    private final MulticastPlan plan;
    private final int self;
    private final TotalOrder order;
    private final DeliveryMeter meter;
    private int sequence;
    private volatile long sent;
    private volatile boolean stopping;

    MemberLoad(MulticastPlan plan, int self, TotalOrder order, DeliveryMeter meter) {
        this.plan = plan;
        this.self = self;
        this.order = order;
        this.meter = meter;
    }

    /** To be called once, at about the same time in all members. */
    MemberFigures run() throws Exception {
        warmUp();
        awaitAll();
        sendSlowly();
        awaitAll();
        return sendAtFullLoad();
    }

    private void warmUp() throws Exception {
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(plan.warmupSeconds());
        while (System.nanoTime() - endNanos < 0) {
            if (sequence - meter.own() < WARMUP_WINDOW) {
                send(0);
            } else {
                LockSupport.parkNanos(BETWEEN_LOOKS_NANOS);
            }
        }
    }

    private void sendSlowly() throws Exception {
        long nextNanos = System.nanoTime();
        for (int i = 0; i < plan.lowSeconds() * MulticastPlan.LOW_RATE; i++) {
            nextNanos += TimeUnit.SECONDS.toNanos(1) / MulticastPlan.LOW_RATE;
            for (long waitNanos = nextNanos - System.nanoTime();
                    waitNanos > 0;
                    waitNanos = nextNanos - System.nanoTime()) {
                LockSupport.parkNanos(waitNanos);
            }
            send(System.nanoTime());
        }
    }

    private void send(long sentNanos) throws Exception {
        order.multicast(Message.of(plan.messageBytes(), sentNanos, self, sequence++));
    }

    private void awaitAll() throws Exception {
        order.multicast(Message.mark(plan.messageBytes(), self));
        if (!meter.awaitMarks(BARRIER_SECONDS)) {
            throw new IllegalStateException("not everything was delivered within " + BARRIER_SECONDS + " s");
        }
    }

    /** Sending may block for long where the group is slow, so it has a thread of its own. */
    private MemberFigures sendAtFullLoad() throws InterruptedException {
        DaemonThreads.start("sender", this::sendUntilStopped);
        TimeUnit.SECONDS.sleep(plan.warmupSeconds());
        long startNanos = System.nanoTime();
        long deliveredBefore = meter.delivered();
        long sentBefore = sent;
        TimeUnit.SECONDS.sleep(plan.seconds());
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        double deliveredPerSecond = (meter.delivered() - deliveredBefore) / seconds;
        double sentPerSecond = (sent - sentBefore) / seconds;
        stopping = true;
        boolean drained = meter.awaitMarks(DRAIN_SECONDS);
        return new MemberFigures(
                deliveredPerSecond,
                sentPerSecond,
                meter.delivered(),
                drained,
                meter.ownNanos().copy());
    }

    private void sendUntilStopped() {
        try {
            while (!stopping) {
                for (int i = 0; i < BETWEEN_COUNTS; i++) {
                    send(0);
                }
                sent = sequence;
            }
            order.multicast(Message.mark(plan.messageBytes(), self));
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
