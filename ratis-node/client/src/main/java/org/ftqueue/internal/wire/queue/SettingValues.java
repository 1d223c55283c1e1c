package org.ftqueue.internal.wire.queue;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueSettings;
import org.ftqueue.internal.text.Durations;

/**
 * Values for some rows of the {@link SettingTable}. Immutable.
 *
 * @param byName by the name of the row; each number is a {@link Long}
 */
public record SettingValues(Map<String, Object> byName) implements OptionRow.Values {
    /** No values. */
    public static final SettingValues NONE = new SettingValues(Map.of());

    /** The values of a new queue. */
    public static final SettingValues DEFAULT = SettingTable.values(QueueOptions.DEFAULT, QueueSettings.DEFAULT);

    private static final List<String> SIZE_UNITS = List.of("", "KiB", "MiB", "GiB", "TiB");

    /** Copies the map. */
    public SettingValues {
        byName = Map.copyOf(byName);
    }

    /** Returns all values of a queue. */
    public static SettingValues of(QueueDetails queue) {
        return SettingTable.values(queue.options(), queue.settings());
    }

    @Override
    public <T> Optional<T> value(OptionRow row, Class<T> type) {
        return Optional.ofNullable(type.cast(byName.get(row.name())));
    }

    /** Returns whether the row has a value. */
    public boolean has(OptionRow row) {
        return byName.containsKey(row.name());
    }

    /** Returns the value of a row, which must have one. */
    public Object get(OptionRow row) {
        return Objects.requireNonNull(byName.get(row.name()), row.name());
    }

    /** Returns these values, with one added or replaced. */
    public SettingValues with(OptionRow row, Object value) {
        return with(new SettingValues(Map.of(row.name(), value)));
    }

    /** Returns these values, with others added or replaced. */
    public SettingValues with(SettingValues others) {
        Map<String, Object> all = new HashMap<>(byName);
        all.putAll(others.byName);
        return new SettingValues(all);
    }

    /** Returns those of these values that {@code others} lacks, or has with another value. */
    public SettingValues differingFrom(SettingValues others) {
        Map<String, Object> differing = new HashMap<>(byName);
        others.byName.forEach(differing::remove);
        return new SettingValues(differing);
    }

    /** Returns the exact value of a row as users type it, such as {@code 10GiB} or {@code none}. */
    public String text(OptionRow row) {
        Object value = get(row);
        if (!(value instanceof Long number)) {
            return value.toString();
        } else if (number == 0) {
            return "none";
        } else if (row.kind() == OptionRow.Kind.MILLIS) {
            return Durations.format(Duration.ofMillis(number));
        }
        int power = row.kind() == OptionRow.Kind.BYTES
                ? Math.min(Long.numberOfTrailingZeros(number) / 10, SIZE_UNITS.size() - 1)
                : 0;
        return (number >> (10 * power)) + SIZE_UNITS.get(power);
    }
}
