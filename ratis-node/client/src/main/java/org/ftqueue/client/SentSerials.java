package org.ftqueue.client;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.ftqueue.api.Checkpoints;

/**
 * The serials of the recorded {@link JobRun.Output outputs} whose commands went with a checkpoint. A run numbers its outputs in a row, so
 * they take one range however many they are. Not thread-safe.
 */
final class SentSerials {
    /** The reserved checkpoint, with the value {@code [first,count,first,count]}. */
    static final String NAME = Checkpoints.ONCE;

    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,18}");

    /** From the first serial of each range to the one after its last. */
    private final NavigableMap<Long, Long> ranges = new TreeMap<>();

    SentSerials(String json) {
        long[] numbers = NUMBER.matcher(json)
                .results()
                .mapToLong(number -> Long.parseLong(number.group()))
                .toArray();
        for (int i = 0; i + 1 < numbers.length; i += 2) {
            ranges.put(numbers[i], numbers[i] + numbers[i + 1]);
        }
    }

    boolean contains(long serial) {
        Map.Entry<Long, Long> range = ranges.floorEntry(serial);
        return range != null && serial < range.getValue();
    }

    void add(long serial) {
        if (!contains(serial)) {
            Map.Entry<Long, Long> before = ranges.floorEntry(serial);
            Long end = ranges.remove(serial + 1);
            ranges.put(
                    before != null && before.getValue() == serial ? before.getKey() : serial,
                    end == null ? serial + 1 : end);
        }
    }

    String toJson() {
        return ranges.entrySet().stream()
                .map(range -> range.getKey() + "," + (range.getValue() - range.getKey()))
                .collect(Collectors.joining(",", "[", "]"));
    }
}
