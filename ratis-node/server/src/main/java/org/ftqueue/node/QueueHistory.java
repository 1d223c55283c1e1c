package org.ftqueue.node;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueOutcomes;
import org.ftqueue.api.QueueTraffic;
import org.ftqueue.edge.http.JsonText;
import org.ftqueue.report.QueueOverview;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the figures of the last hour for the charts of the console, in rings of a fixed size. They are this node's own, and are lost
 * when it stops. Thread-safe.
 */
final class QueueHistory {
    /** The id under which the sums of all queues are kept. No queue has it. */
    static final int ALL_QUEUES = 0;

    /** An hour of samples that are 10 seconds apart. */
    static final int SAMPLES = 360;

    /** More than an overview has, so that a queue that leaves the overview for a while keeps its past. */
    static final int MOST_SERIES = 128;

    private static final long HOUR_NANOS = TimeUnit.HOURS.toNanos(1);
    private static final List<String> COUNTS = List.of("size", "leased", "delayed", "dead");
    private static final List<String> RATES =
            List.of("pushesPerSecond", "popsPerSecond", "acknowledgedPerSecond", "failedPerSecond");
    private static final int COLUMNS = COUNTS.size() + RATES.size();
    private static final int DEAD = COUNTS.indexOf("dead");
    private static final int UNKNOWN = -1;

    /** Rates are stored in tenths. */
    private static final double TENTHS = 10;

    /** The header of a ring, its entries in the maps, their keys, and its outcomes. */
    private static final int BYTES_BESIDE_SERIES = 216;

    private final long[] sampleNanos = new long[SAMPLES];

    /** Whether the rings of a sample still have all queues that existed at its time. */
    private final BitSet complete = new BitSet(SAMPLES);

    /** By queue id; first the queue that was in no overview for longest. Each ring has {@link #COLUMNS} values for a sample. */
    private final Map<Integer, int[]> series = new LinkedHashMap<>();

    /** The outcomes in the previous sample, by queue id; empty after a gap. */
    private Map<Integer, QueueOutcomes> outcomesBefore = Map.of();

    private long samples;
    private boolean interrupted = true;

    /** Adds a sample of the queues in the overview. Other queues get a gap. */
    synchronized void add(long nowNanos, QueueOverview overview) {
        int slot = nextSlot(nowNanos);
        interrupted = false;
        complete.set(slot, overview.others().count() == 0);
        long ready = overview.others().ready();
        long leased = overview.others().leased();
        long delayed = overview.others().delayed();
        Map<Integer, QueueOutcomes> outcomes = new HashMap<>();
        outcomes.put(ALL_QUEUES, overview.jobs().outcomes());
        for (QueueOverview.Ranked ranked : overview.queues()) {
            QueueDetails queue = ranked.details();
            outcomes.put(queue.summary().id(), queue.outcomes());
            long size = queue.summary().size();
            put(queue.summary().id(), slot, queue.traffic(), size, queue.leased(), queue.delayed(), queue.dead());
            ready += size;
            leased += queue.leased();
            delayed += queue.delayed();
        }
        // Dead letters are in the sums already, as the items of their own queues.
        put(ALL_QUEUES, slot, overview.traffic(), ready, leased, delayed, UNKNOWN);
        outcomes.forEach((id, now) -> putOutcomes(id, slot, now));
        outcomesBefore = outcomes;
        for (Iterator<int[]> oldest = series.values().iterator(); series.size() > MOST_SERIES; oldest.remove()) {
            oldest.next();
            complete.clear();
        }
    }

    /** Notes that this node does not know the current figures. Repeated calls make one gap. */
    synchronized void interrupt(long nowNanos) {
        if (!interrupted) {
            interrupted = true;
            outcomesBefore = Map.of();
            nextSlot(nowNanos);
        }
    }

    private int nextSlot(long nowNanos) {
        int slot = (int) (samples++ % SAMPLES);
        sampleNanos[slot] = nowNanos;
        complete.clear(slot);
        series.values().forEach(ring -> Arrays.fill(ring, slot * COLUMNS, (slot + 1) * COLUMNS, UNKNOWN));
        return slot;
    }

    private void put(int id, int slot, QueueTraffic traffic, long... counts) {
        int[] ring = series.remove(id);
        if (ring == null) {
            ring = emptyRing();
        }
        series.put(id, ring);
        int at = slot * COLUMNS;
        for (long count : counts) {
            ring[at++] = (int) Math.min(count, Integer.MAX_VALUE);
        }
        ring[at] = tenths(traffic.pushesPerSecond());
        ring[at + 1] = tenths(traffic.popsPerSecond());
    }

    private static int[] emptyRing() {
        int[] ring = new int[SAMPLES * COLUMNS];
        Arrays.fill(ring, UNKNOWN);
        return ring;
    }

    private void putOutcomes(int id, int slot, QueueOutcomes now) {
        QueueOutcomes before = outcomesBefore.get(id);
        int[] ring = series.get(id);
        double seconds = (sampleNanos[slot] - sampleNanos[Math.floorMod(slot - 1, SAMPLES)]) / 1e9;
        if (before != null && ring != null && seconds > 0) {
            int end = (slot + 1) * COLUMNS;
            ring[end - 2] =
                    tenths(OptionalDouble.of(Math.max(0, now.acknowledged() - before.acknowledged()) / seconds));
            ring[end - 1] = tenths(OptionalDouble.of(Math.max(0, now.failed() - before.failed()) / seconds));
        }
    }

    private static int tenths(OptionalDouble rate) {
        return rate.isPresent() ? (int) Math.rint(rate.getAsDouble() * TENTHS) : UNKNOWN;
    }

    /** Returns the heap that the rings take, in bytes. */
    synchronized long heldBytes() {
        long seriesBytes = (long) SAMPLES * COLUMNS * Integer.BYTES + BYTES_BESIDE_SERIES;
        return (long) SAMPLES * Long.BYTES + series.size() * seriesBytes;
    }

    /** Returns the last hour of one queue as JSON: arrays of one length, oldest sample first, with null for an unknown value. */
    synchronized String json(long nowNanos, int queueId) {
        return json(nowNanos, series.get(queueId));
    }

    /** The same for a caller who sees only the queues with these ids. To that caller, no other queue has a past. */
    synchronized String json(long nowNanos, int queueId, Set<Integer> seen) {
        if (queueId == ALL_QUEUES) {
            return json(nowNanos, seen.isEmpty() ? null : sums(seen));
        }
        return json(nowNanos, seen.contains(queueId) ? series.get(queueId) : null);
    }

    /** A sum is unknown where one of the queues may have been left out of the sample. */
    private int[] sums(Set<Integer> seen) {
        List<int[]> rings = series.entrySet().stream()
                .filter(queue -> seen.contains(queue.getKey()))
                .map(Map.Entry::getValue)
                .toList();
        int[] sums = emptyRing();
        for (int slot = 0; slot < SAMPLES; slot++) {
            int first = slot * COLUMNS;
            if (complete.get(slot)
                    || (rings.size() == seen.size() && rings.stream().allMatch(ring -> ring[first] != UNKNOWN))) {
                for (int at = first; at < first + COLUMNS; at++) {
                    sums[at] = at - first == DEAD ? UNKNOWN : sum(rings, at);
                }
            }
        }
        return sums;
    }

    private static int sum(List<int[]> rings, int at) {
        return (int) rings.stream()
                .mapToLong(ring -> ring[at])
                .filter(value -> value != UNKNOWN)
                .reduce((one, other) -> Math.min(one + other, Integer.MAX_VALUE))
                .orElse(UNKNOWN);
    }

    private String json(long nowNanos, int @Nullable [] ring) {
        long first = ring == null ? samples : Math.max(0, samples - SAMPLES);
        while (first < samples && nowNanos - sampleNanos[(int) (first % SAMPLES)] > HOUR_NANOS) {
            first++;
        }
        int[] slots = LongStream.range(first, samples)
                .mapToInt(sample -> (int) (sample % SAMPLES))
                .toArray();
        return JsonText.object(json -> {
            json.writeArrayFieldStart("agoMillis");
            for (int slot : slots) {
                json.writeNumber(TimeUnit.NANOSECONDS.toMillis(nowNanos - sampleNanos[slot]));
            }
            json.writeEndArray();
            for (int column = 0; column < COLUMNS; column++) {
                column(json, ring == null ? new int[0] : ring, slots, column);
            }
        });
    }

    private static void column(JsonGenerator json, int[] ring, int[] slots, int column) throws IOException {
        boolean count = column < COUNTS.size();
        json.writeArrayFieldStart(count ? COUNTS.get(column) : RATES.get(column - COUNTS.size()));
        for (int slot : slots) {
            int value = ring[slot * COLUMNS + column];
            if (value == UNKNOWN) {
                json.writeNull();
            } else if (count) {
                json.writeNumber(value);
            } else {
                json.writeNumber(value / TENTHS);
            }
        }
        json.writeEndArray();
    }
}
