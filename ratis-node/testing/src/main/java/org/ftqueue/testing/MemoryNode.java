package org.ftqueue.testing;

import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.Reason;
import org.ftqueue.inprocess.InProcessNode;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.queue.OutboxReport;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.LevelCodec;
import org.ftqueue.internal.wire.NodeFrame;
import org.ftqueue.internal.wire.queue.OutboxOps;
import org.ftqueue.ordering.OrderedEntry;
import org.ftqueue.ordering.ReplicatedStateMachine;
import org.ftqueue.schedule.DueTimes;
import org.ftqueue.schedule.Planner;
import org.ftqueue.schedule.Progress;
import org.ftqueue.schedule.StoredSchedule;
import org.ftqueue.schedule.TimetableCheck;
import org.ftqueue.statemachine.Replica;
import org.ftqueue.waits.WaitFrames;
import org.ftqueue.wire.Founding;

/** A replica that applies each request at once, at a time that only {@link #advance} changes. Confined to the kit's thread. */
final class MemoryNode implements InProcessNode {
    private final Replica replica = new Replica(Runnable::run);
    private final WaitFrames awaits = new WaitFrames(replica);
    private final Planner planner = new Planner(MemoryNode::warn);
    private final long startMillis;
    private final long realStartMillis = Clock.system().timeOfDayMillis();
    private volatile long nowMillis;

    MemoryNode(long startMillis) {
        this.startMillis = startMillis;
        this.nowMillis = startMillis;
        apply(
                List.of(
                        Envelope.found(new Founding(new UUID(0, 1), QueueLimits.OF_NEW_CLUSTER).encode()),
                        Envelope.raiseLevel(LevelCodec.encode(Level.NEWEST))),
                outcome -> {});
    }

    /** Returns the time of day in milliseconds since 1970. Any thread. */
    long nowMillis() {
        return nowMillis;
    }

    @Override
    public void handle(ClientFrame frame, Consumer<NodeFrame> replies) {
        if (frame instanceof ClientFrame.Submit submit) {
            submit(submit.envelope(), outcome -> replies.accept(new NodeFrame.Answer(submit.correlation(), outcome)));
        } else if (frame instanceof ClientFrame.StaleRead read) {
            replies.accept(new NodeFrame.Answer(read.correlation(), replica.staleRead(read.machine(), read.query())));
        } else if (!awaits.handle(frame, replies)) {
            throw new UnsupportedOperationException(
                    "the test kit has only queues; " + frame.getClass().getSimpleName() + " needs a cluster");
        }
    }

    private void submit(Envelope sent, Consumer<Outcome> answer) {
        if (sent.machine() != Machine.QUEUE) {
            answer.accept(Outcome.rejected(
                    Reason.MALFORMED, "the test kit has only queues; chat and access control need a cluster"));
            return;
        }
        Consumer<Outcome> reply =
                OutboxOps.OUTBOXES.begins(sent.command()) ? outcome -> answer.accept(asTestKit(outcome)) : answer;
        Envelope request = new Envelope(
                sent.kind(),
                sent.machine(),
                sent.session(),
                sent.number(),
                sent.acknowledgedThrough(),
                Envelope.fingerprintOf(sent.command()),
                sent.command());
        TimetableCheck.refusal(request, Level.NEWEST)
                .ifPresentOrElse(reply, () -> apply(List.of(TimetableCheck.portable(request, Level.NEWEST)), reply));
        finishDueWork();
    }

    /** Tells a relay to claim no database, and to leave the rows that are older than the kit. */
    private Outcome asTestKit(Outcome outcome) {
        if (!(outcome instanceof Outcome.Applied applied)) {
            return outcome;
        }
        OutboxReport report = OutboxOps.decodeReport(applied.reply());
        OutboxReport.Owner kit =
                new OutboxReport.Owner(report.owner().id(), 0, false, true, OptionalLong.of(realStartMillis));
        return new Outcome.Applied(
                applied.position(), OutboxOps.reply(new OutboxReport(kit, report.checkpoints(), report.more())));
    }

    /** Moves the time, and stops wherever something is due, as a cluster without an outage would. */
    void advance(long millis) {
        long endMillis = nowMillis + millis;
        while (nowMillis < endMillis) {
            long nextMillis = Math.max(nowMillis + 1, Math.min(endMillis, nextDueMillis()));
            nowMillis = nextMillis;
            apply(List.of(), outcome -> {});
            planner.steps(replica.schedules(), nextMillis)
                    .forEach(step -> apply(List.of(Envelope.schedule(step.encode())), outcome -> {}));
            finishDueWork();
        }
    }

    /** One entry handles a bounded number of timers. */
    private void finishDueWork() {
        while (replica.nextDueNanos() <= replica.stampNanos()) {
            apply(List.of(), outcome -> {});
        }
    }

    private long nextDueMillis() {
        long next = startMillis + TimeUnit.NANOSECONDS.toMillis(replica.nextDueNanos());
        for (StoredSchedule schedule : replica.schedules()) {
            if (schedule.paused()) {
                continue;
            }
            Progress.Span span = schedule.progress()
                    .next(
                            DueTimes.of(schedule.definition().timetable()),
                            schedule.progress().cursorMillis());
            next = span == null ? next : Math.min(next, span.toMillis());
        }
        return next;
    }

    private void apply(List<Envelope> envelopes, Consumer<Outcome> answer) {
        long stampNanos = TimeUnit.MILLISECONDS.toNanos(nowMillis - startMillis);
        replica.deliver(
                new OrderedEntry(replica.deliveredIndex() + 1, stampNanos, nowMillis, envelopes, 0),
                new ReplicatedStateMachine.Answers() {
                    @Override
                    public void now(int ordinal, Outcome outcome) {
                        answer.accept(outcome);
                    }

                    @Override
                    public void later(int ordinal, Supplier<Outcome> outcome) {
                        answer.accept(outcome.get());
                    }
                });
    }

    private static void warn(String line) {
        System.getLogger(InMemoryFtq.class.getName()).log(System.Logger.Level.WARNING, line);
    }

    @Override
    public void close() {
        awaits.cancelAll();
    }
}
