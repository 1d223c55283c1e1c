package org.ftqueue.lab.sequencer.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.ftqueue.lab.sequencer.SequencerSettings;
import org.ftqueue.lab.sequencer.SequencerTimers;

/**
 * Everything that a seed decides before the simulation begins.
 *
 * @param repliesKept          replies that a member can send again
 * @param latestDuplicateNanos how much later than the first copy the second can arrive
 * @param calmAtNanos          when all faults end
 * @param originNanos          what the members' clocks show at the beginning; a monotonic clock may show anything
 */
record Conditions(
        int members,
        int maxOrderFrames,
        long maxOrderBytes,
        int history,
        int maxWaitingFrames,
        int maxClients,
        int repliesKept,
        int lossPercent,
        int duplicationPercent,
        long shortestDelayNanos,
        long longestDelayNanos,
        long latestDuplicateNanos,
        List<Mute> mutes,
        List<Pause> pauses,
        List<ClientPlan> clients,
        List<Submission> submissions,
        List<Change> changes,
        SequencerTimers timers,
        long calmAtNanos,
        long originNanos) {
    static final long MICRO = 1_000;
    static final long MILLI = 1_000_000;

    /** As for a network on which much is late. */
    private static final SequencerTimers PATIENT =
            new SequencerTimers(MILLI, 100 * MILLI, 4 * MILLI, 200 * MILLI, 10 * MILLI, 200 * MILLI, MILLI);

    private static final long PATIENCE_NANOS = 5_000 * MILLI;

    record Span(long fromNanos, long toNanos) {
        boolean contains(long nanos) {
            return nanos >= fromNanos && nanos < toNanos;
        }
    }

    /** One direction of one link carries nothing. */
    record Mute(int from, int to, Span when) {}

    /** One member's process is stopped; its socket buffer fills up. */
    record Pause(int member, Span when) {}

    /**
     * @param frames         how many it sends
     * @param window         how many of them may be unanswered
     * @param longestGapNanos between two frames
     */
    record ClientPlan(Client.Kind kind, int frames, int window, long longestGapNanos) {}

    /** A member has a frame of its own. */
    record Submission(int member, long atNanos) {}

    /**
     * A member comes, or the last one goes.
     *
     * @param asked counts off the member that a new one asks for the state
     */
    record Change(boolean comes, int asked, long atNanos) {}

    Conditions {
        changes = List.copyOf(changes);
        submissions = List.copyOf(submissions);
        mutes = List.copyOf(mutes);
        pauses = List.copyOf(pauses);
        clients = List.copyOf(clients);
    }

    SequencerSettings settings(int self) {
        return new SequencerSettings(
                Math.max(members, self + 1),
                self,
                maxOrderFrames,
                maxOrderBytes,
                history,
                maxWaitingFrames,
                64 << 20,
                maxClients,
                timers);
    }

    /** Whether a frame that one member holds must be delivered soon, since hardly anything disturbs the group. */
    boolean nearlyUndisturbed() {
        return lossPercent <= 5
                && mutes.isEmpty()
                && pauses.isEmpty()
                && history >= SequencerSettings.of(1, 0).history();
    }

    /**
     * How long after the last fault everything must be done: some of a client's longest waits. Where there is room for
     * few frames only, one after the other may be refused until it is sent again.
     */
    long patienceNanos() {
        long frames = clients.stream().mapToLong(ClientPlan::frames).sum() + submissions.size();
        boolean roomy = maxWaitingFrames >= SequencerSettings.of(1, 0).maxWaitingFrames();
        return roomy ? PATIENCE_NANOS : PATIENCE_NANOS + frames * Client.LONGEST_WAIT_NANOS;
    }

    /** A group in which nothing is lost, late or small; what is to happen comes from elsewhere. One frame has one number. */
    static Conditions undisturbed(
            SequencerSettings shipped, List<Submission> submissions, List<ClientPlan> clients, List<Change> changes) {
        return new Conditions(
                shipped.members(),
                1,
                shipped.maxOrderBytes(),
                shipped.history(),
                shipped.maxWaitingFrames(),
                shipped.maxClients(),
                1_000,
                0,
                0,
                0,
                0,
                0,
                List.of(),
                List.of(),
                clients,
                submissions,
                changes,
                SequencerTimers.SHIPPED,
                0,
                0);
    }

    static Conditions of(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int members = 1 + random.nextInt(7);
        SequencerSettings shipped = SequencerSettings.of(members, 0);
        long calmAtNanos = (100 + random.nextInt(1_500)) * MILLI;
        long longestDelayNanos = pick(random, MILLI / 5, MILLI, 5 * MILLI, 20 * MILLI);
        int maxOrderFrames = random.nextInt(3) == 0 ? 1 : (int) pick(random, 2, 5, shipped.maxOrderFrames());
        int maxWaitingFrames = seldom(random, shipped.maxWaitingFrames(), 1, 2, 4);
        List<Change> changes = changes(new SplittableRandom(~seed), calmAtNanos);
        int coming = (int) changes.stream().filter(Change::comes).count();
        int rounds = coming == 0 ? 2 : SequencerSettings.ROUNDS_KEPT;
        int fewestClients = rounds * (members + coming) * maxOrderFrames;
        int maxClients = seldom(random, shipped.maxClients(), fewestClients, fewestClients + 1, fewestClients + 2);
        return new Conditions(
                members,
                maxOrderFrames,
                pick(random, shipped.maxOrderBytes(), shipped.maxOrderBytes(), 200),
                seldom(random, shipped.history(), 1, 2, 5, 16),
                maxWaitingFrames,
                maxClients,
                seldom(random, 1_000, 1, 3),
                (int) pick(random, 0, 5, 20, 40, 60),
                (int) pick(random, 0, 10, 30),
                random.nextBoolean() ? longestDelayNanos : 50 * MICRO,
                longestDelayNanos,
                pick(random, 0, 5 * MILLI, 100 * MILLI),
                mutes(random, members, calmAtNanos),
                pauses(random, members, calmAtNanos),
                clients(random, maxWaitingFrames < shipped.maxWaitingFrames(), calmAtNanos),
                maxClients < shipped.maxClients() ? List.of() : submissions(random, members, calmAtNanos),
                changes,
                random.nextBoolean() ? PATIENT : SequencerTimers.SHIPPED,
                calmAtNanos,
                pick(random, 0, -500 * MILLI, Long.MIN_VALUE / 2, 1L << 60));
    }

    private static List<Change> changes(SplittableRandom random, long calmAtNanos) {
        List<Change> changes = new ArrayList<>();
        for (int left = random.nextInt(2) * random.nextInt(5); left > 0; left--) {
            changes.add(new Change(random.nextInt(3) > 0, random.nextInt(8), random.nextLong(calmAtNanos)));
        }
        return changes;
    }

    private static List<Mute> mutes(SplittableRandom random, int members, long calmAtNanos) {
        List<Mute> mutes = new ArrayList<>();
        for (int left = random.nextInt(2) * random.nextInt(4); left > 0; left--) {
            int from = random.nextInt(members);
            mutes.add(new Mute(from, random.nextInt(members), span(random, calmAtNanos)));
        }
        return mutes;
    }

    private static List<Pause> pauses(SplittableRandom random, int members, long calmAtNanos) {
        List<Pause> pauses = new ArrayList<>();
        if (random.nextInt(3) == 0) {
            pauses.add(new Pause(random.nextInt(members), span(random, calmAtNanos)));
        }
        return pauses;
    }

    /** @param crowded some frames will be refused; somebody should not put up with it */
    private static List<ClientPlan> clients(SplittableRandom random, boolean crowded, long calmAtNanos) {
        List<ClientPlan> clients = new ArrayList<>();
        for (int left = 1 + random.nextInt(4); left > 0; left--) {
            Client.Kind usual = crowded ? Client.Kind.IMPATIENT : Client.Kind.PATIENT;
            Client.Kind kind = random.nextInt(2) == 0 ? usual : Client.Kind.any(random);
            int frames = random.nextInt(12) == 0 ? 40 : 2 + random.nextInt(9);
            long gap = random.nextInt(3) == 0 ? 0 : calmAtNanos / frames;
            clients.add(new ClientPlan(kind, frames, (int) pick(random, 1, 3, 8), gap));
        }
        return clients;
    }

    private static List<Submission> submissions(SplittableRandom random, int members, long calmAtNanos) {
        List<Submission> submissions = new ArrayList<>();
        for (int left = random.nextInt(2) * random.nextInt(6); left > 0; left--) {
            submissions.add(new Submission(random.nextInt(members), random.nextLong(calmAtNanos)));
        }
        return submissions;
    }

    /** Some of the time before the calm, from 20 ms on. */
    private static Span span(SplittableRandom random, long calmAtNanos) {
        long from = random.nextLong(calmAtNanos);
        return new Span(from, Math.min(calmAtNanos, from + (20 + random.nextInt(1_980)) * MILLI));
    }

    private static long pick(SplittableRandom random, long... choices) {
        return choices[random.nextInt(choices.length)];
    }

    /** Mostly the usual value. */
    private static int seldom(SplittableRandom random, int usual, int... others) {
        return random.nextInt(3) > 0 ? usual : others[random.nextInt(others.length)];
    }
}
