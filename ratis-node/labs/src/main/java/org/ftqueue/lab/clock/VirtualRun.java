package org.ftqueue.lab.clock;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import org.ftqueue.internal.env.Randomness;

/**
 * Machines in virtual time. Everything that happens follows from the settings and the seed: each machine's first tick comes
 * at a random moment of its first period, and then one every period; the network keeps every message for the same time.
 *
 * <p>Ticks at the same moment happen in the order of the machines.
 */
public final class VirtualRun {
    private final RunSettings settings;
    private final Consumer<Event> log;
    private final List<Member> members = new ArrayList<>();

    /** Makes the machines, so that tests can make broken ones. */
    interface Build {
        ClockMachine machine(int self, RunSettings settings, Randomness randomness);
    }

    /** A machine, its time, and what is on its way to it. */
    private static final class Member {
        private final ClockMachine machine;
        private final TickSchedule schedule;
        private final Queue<Arrival> arrivals = new ArrayDeque<>();
        private long ticks;
        private long sent;
        private long received;
        private long nextNanos;

        Member(ClockMachine machine, int rate, Randomness randomness) {
            this.machine = machine;
            this.schedule = TickSchedule.draw(rate, randomness);
            this.nextNanos = schedule.nanosOf(0);
        }

        void ticked() {
            ticks++;
            nextNanos = schedule.nanosOf(ticks);
        }

        void deliverUntil(long nowNanos) {
            while (!arrivals.isEmpty() && arrivals.peek().atNanos <= nowNanos) {
                machine.onMessage(arrivals.remove().message);
            }
        }
    }

    private record Arrival(long atNanos, Message message) {}

    /** How a machine ended. What it was sent it has received, or it is still queued. */
    public record Ending(long ticks, long sent, long received, long queued, long clock) {}

    private VirtualRun(RunSettings settings, long seed, Consumer<Event> log, Build build) {
        this.settings = settings;
        this.log = log;
        List<Randomness> chances = TickSchedule.chances(seed, settings.machines());
        for (int self = 0; self < settings.machines(); self++) {
            Randomness own = chances.get(self);
            members.add(new Member(
                    build.machine(self, settings, own), settings.rates().get(self), own));
        }
    }

    /**
     * Runs to the end on the calling thread.
     *
     * @param log gets every event in the order of time
     * @return one for each machine
     */
    public static List<Ending> run(RunSettings settings, long seed, Consumer<Event> log) {
        return run(
                settings,
                seed,
                log,
                (self, of, randomness) -> new ClockMachine(self, of.machines(), of.die(), of.choices(), randomness));
    }

    static List<Ending> run(RunSettings settings, long seed, Consumer<Event> log, Build build) {
        return new VirtualRun(settings, seed, log, build).run();
    }

    private List<Ending> run() {
        for (Member next = first(); next.nextNanos < settings.durationNanos(); next = first()) {
            tick(next);
        }
        List<Ending> endings = new ArrayList<>();
        for (Member member : members) {
            member.deliverUntil(Long.MAX_VALUE);
            endings.add(new Ending(
                    member.ticks, member.sent, member.received, member.machine.queued(), member.machine.clock()));
        }
        return endings;
    }

    /** A look at each is faster than a heap: there are few machines. */
    private Member first() {
        Member first = members.get(0);
        for (int i = 1; i < members.size(); i++) {
            Member member = members.get(i);
            if (member.nextNanos < first.nextNanos) {
                first = member;
            }
        }
        return first;
    }

    private void tick(Member member) {
        long nowNanos = member.nextNanos;
        member.deliverUntil(nowNanos);
        Step step = member.machine.onTick(nowNanos);
        for (Step.Send send : step.sends()) {
            members.get(send.to()).arrivals.add(new Arrival(nowNanos + settings.networkNanos(), send.message()));
        }
        member.sent += step.sends().size();
        if (step.event().kind() == Event.Kind.RECEIVE) {
            member.received++;
        }
        member.ticked();
        log.accept(step.event());
    }
}
