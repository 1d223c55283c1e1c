package org.ftqueue.ordering.leader;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.report.NodeClocks;

/**
 * The time of day by the clocks of a majority; decision 38 has the reasons. It advances with this machine's monotonic clock, and is
 * corrected only as far as a majority says that it is early or late.
 *
 * <p>Each time of day is kept as its <i>base</i>: its distance from the monotonic clock in milliseconds, which stays constant until
 * that clock is set. Thread-safe; reading the time takes no lock.
 */
public final class MajorityClock implements Clock {
    /** The longest round trip of a reading. Half of it is the largest error. */
    public static final int ROUND_TRIP_MILLIS = 2_000;

    private static final long READING_VALID_MILLIS = 4_000;

    /** Entries that are this far apart, and arrive at their own pace, are no replay. */
    private static final long LIVE_LOG_MILLIS = 800;

    private final NodeId self;
    private final Clock machine;
    private final Map<NodeId, Heard> heard = new HashMap<>();

    private volatile long base;
    private volatile boolean alone;
    private volatile long spreadMillis;
    private boolean confirmed;

    /** Stands in for members that tell no time: the clock of the last leader by its entries, or this machine's at the start. */
    private long fallbackBase;

    private long loggedMillis;
    private long loggedBase;

    /**
     * What a node tells the others, in milliseconds since 1970.
     *
     * @param machineMillis   by its machine's clock
     * @param confirmedMillis its time of day, if a majority has ever confirmed that
     */
    public record Reading(long machineMillis, OptionalLong confirmedMillis) {}

    private record Heard(Reading reading, long atMillis) {
        long base() {
            return reading.machineMillis() - atMillis;
        }

        LongStream confirmedBase() {
            return reading.confirmedMillis().stream().map(millis -> millis - atMillis);
        }
    }

    /** Creates a clock that starts at the machine's time. */
    public MajorityClock(NodeId self, Clock machine) {
        this.self = self;
        this.machine = machine;
        this.fallbackBase = machineBase();
        this.base = fallbackBase;
    }

    @Override
    public long monotonicNanos() {
        return machine.monotonicNanos();
    }

    /** Returns the machine's own time while that is right, so that the errors of measuring do not show. */
    @Override
    public long timeOfDayMillis() {
        long own = machine.timeOfDayMillis();
        long agreed = base + monotonicMillis();
        return alone || !NodeClocks.isWrong(own - agreed) ? own : agreed;
    }

    /** Returns the time if a majority has confirmed it, and this machine's clock is wrong. */
    public Optional<Instant> correctedTime() {
        return isConfirmed() && NodeClocks.isWrong(ownOffsetMillis())
                ? Optional.of(Instant.ofEpochMilli(timeOfDayMillis()))
                : Optional.empty();
    }

    /** Returns the answer to another member. */
    public synchronized Reading reading() {
        return new Reading(
                machine.timeOfDayMillis(),
                confirmed ? OptionalLong.of(base + monotonicMillis()) : OptionalLong.empty());
    }

    /** Notes the answer that has just come to a question from {@code askedNanos}. Returns false if it took too long to be used. */
    public synchronized boolean hear(NodeId member, Reading reading, long askedNanos) {
        long roundTripMillis = TimeUnit.NANOSECONDS.toMillis(monotonicNanos() - askedNanos);
        if (roundTripMillis > ROUND_TRIP_MILLIS) {
            return false;
        }
        heard.put(member, new Heard(reading, monotonicMillis() - roundTripMillis / 2));
        return true;
    }

    /** Notes the time of day of the applied state. Call it several times a second while another node leads. */
    public synchronized void followLog(long stateMillis) {
        if (Math.abs(stateMillis - loggedMillis) >= LIVE_LOG_MILLIS) {
            long stateBase = stateMillis - monotonicMillis();
            if (Math.abs(stateBase - loggedBase) < LIVE_LOG_MILLIS / 2) {
                fallbackBase = stateBase;
            }
            loggedMillis = stateMillis;
            loggedBase = stateBase;
        }
    }

    /**
     * Corrects the time by what was heard. Call it several times a second.
     *
     * @param members     need not include this node
     * @param stateMillis the time of day of the applied state, or 0; not used once this clock {@link #isConfirmed}
     * @return by how many milliseconds a confirmed time was moved forward; 0 if it was not confirmed
     */
    public synchronized long adjust(Set<NodeId> members, long stateMillis) {
        OptionalLong before = confirmed ? OptionalLong.of(base) : OptionalLong.empty();
        long now = monotonicMillis();
        heard.keySet().retainAll(members);
        heard.values().removeIf(old -> now - old.atMillis() > READING_VALID_MILLIS);
        long own = machineBase();
        long[] bases = LongStream.concat(
                        members.contains(self) ? LongStream.of(own) : LongStream.empty(),
                        heard.values().stream().mapToLong(Heard::base))
                .sorted()
                .toArray();
        int majority = members.size() / 2 + 1;
        spreadMillis = bases.length < majority ? 0 : bases[majority - 1] - bases[bases.length - majority];
        if (bases.length >= majority) {
            keepBetween(bases[bases.length - majority], bases[majority - 1], stateMillis - now);
        } else if (!confirmed) {
            base = guess(Math.min(own, fallbackBase), Math.max(own, fallbackBase), stateMillis - now);
        }
        alone = members.equals(Set.of(self));
        return base - before.orElse(base);
    }

    /** A majority of the clocks is at {@code earliest} or later, and a majority is at {@code latest} or earlier. */
    private void keepBetween(long earliest, long latest, long stateBase) {
        OptionalLong known = confirmed
                ? OptionalLong.of(base)
                : heard.values().stream().flatMapToLong(Heard::confirmedBase).min();
        base = Math.max(earliest, Math.min(known.orElse(guess(earliest, latest, stateBase)), latest));
        confirmed = known.isPresent() || !NodeClocks.isWrong(latest - earliest);
    }

    /** Chooses between two clocks without a majority. A late job is better than an early one, but no right clock is behind the log. */
    private static long guess(long earlier, long later, long stateBase) {
        long lowest = stateBase - NodeClocks.TOLERANCE_MILLIS;
        return earlier < lowest && later >= lowest ? later : earlier;
    }

    /** Returns whether a majority has agreed on the time since this node started. */
    public synchronized boolean isConfirmed() {
        return confirmed;
    }

    /** Returns by how much this machine's clock is ahead; negative if it is behind. */
    public long ownOffsetMillis() {
        return machineBase() - base;
    }

    /** Returns the width of the range that the known clocks leave open, such as the distance between the two clocks of three. */
    public long spreadMillis() {
        return spreadMillis;
    }

    /** Returns the offsets of all clocks that are known. */
    public synchronized NodeClocks offsets() {
        Map<NodeId, Long> offsets = new HashMap<>();
        heard.forEach((member, last) -> offsets.put(member, last.base() - base));
        offsets.put(self, ownOffsetMillis());
        return new NodeClocks(offsets);
    }

    /** Reads twice, since a pause of the process between the two clocks makes a base too low. */
    private long machineBase() {
        long first = machine.timeOfDayMillis() - monotonicMillis();
        return Math.max(first, machine.timeOfDayMillis() - monotonicMillis());
    }

    private long monotonicMillis() {
        return TimeUnit.NANOSECONDS.toMillis(machine.monotonicNanos());
    }
}
