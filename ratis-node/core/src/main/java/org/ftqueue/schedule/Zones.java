package org.ftqueue.schedule;

import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The names of time zones. Abbreviations are none: IST names three zones, and Java's CET has summer time. Thread-safe. */
public final class Zones {
    private static final Map<String, String> BY_LOWER_CASE = ZoneId.getAvailableZoneIds().stream()
            .filter(name -> name.contains("/") || name.equals("UTC"))
            .collect(Collectors.toUnmodifiableMap(name -> name.toLowerCase(Locale.ROOT), name -> name));

    private Zones() {}

    /** Returns all names, sorted. */
    public static List<String> names() {
        return BY_LOWER_CASE.values().stream().sorted().toList();
    }

    /**
     * Returns the zone with this name, in any case. {@code Z} and {@code GMT} mean {@code UTC}.
     *
     * @throws IllegalArgumentException with a line that says what would be right
     */
    public static ZoneId parse(String text) {
        String plain = text.strip().toLowerCase(Locale.ROOT);
        String name = plain.equals("z") || plain.equals("gmt") ? "UTC" : BY_LOWER_CASE.get(plain);
        if (name == null) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not the name of a time zone; use one like Europe/Berlin or UTC");
        }
        return ZoneId.of(name);
    }
}
