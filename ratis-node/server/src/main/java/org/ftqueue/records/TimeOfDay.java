package org.ftqueue.records;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.ftqueue.schedule.Zones;
import org.ftqueue.text.Excerpts;

/** Parses a time of day as people and programs spell it. It must name one instant, whatever the zone of this machine is. */
public final class TimeOfDay {
    private static final String EXAMPLES =
            "2027-01-04T09:00+01:00, 2027-01-04T08:00Z or '2027-01-04T09:00[Europe/Berlin]'";
    private static final int LONGEST = 100;

    private static final Pattern FORM = Pattern.compile(
            "(?<year>[0-9]{4})-?(?<month>[0-9]{2})-?(?<day>[0-9]{2})(?:[T_]| +)"
                    + "(?<hour>[0-9]{2}|[0-9](?=:)):?(?<minute>[0-9]{2})(?::?(?<second>[0-9]{2})(?:[.,](?<fraction>[0-9]{1,9}))?)?"
                    + " *(?:(?:UTC|GMT)?(?<offset>[-+][0-9]{1,2}(?::?[0-9]{2})?)|(?<utc>Z|UTC|GMT))?"
                    + " *(?:\\[(?<bracketed>[^\\]]+)]|(?<=[ ])(?<bare>[A-Z][A-Z0-9_/+-]{2,}))?",
            Pattern.CASE_INSENSITIVE);

    private TimeOfDay() {}

    /**
     * Returns the instant that the text names.
     *
     * @throws IllegalArgumentException with a line that says what would be right
     */
    public static Instant parse(String typed) {
        String text = typed.replaceAll("\\p{Zs}", " ")
                .replaceAll("[\\p{Pd}\u2212]", "-")
                .strip();
        Matcher parts = FORM.matcher(text);
        if (text.length() > LONGEST || !parts.matches()) {
            throw new IllegalArgumentException("'" + Excerpts.cut(typed, LONGEST)
                    + "' is not a date with a time and a zone; one looks like " + EXAMPLES);
        }
        try {
            return instant(parts, text);
        } catch (DateTimeException impossible) {
            throw new IllegalArgumentException("'" + text + "' has a date, a time or an offset that does not exist");
        }
    }

    private static Instant instant(Matcher parts, String text) {
        LocalDateTime local = LocalDateTime.of(
                number(parts, "year"),
                number(parts, "month"),
                number(parts, "day"),
                number(parts, "hour"),
                number(parts, "minute"),
                number(parts, "second"),
                Integer.parseInt((Objects.toString(parts.group("fraction"), "") + "000000000").substring(0, 9)));
        Optional<ZoneOffset> offset = parts.group("utc") != null
                ? Optional.of(ZoneOffset.UTC)
                : Optional.ofNullable(parts.group("offset")).map(TimeOfDay::offset);
        String name = parts.group(parts.group("bracketed") == null ? "bare" : "bracketed");
        // Go prints an abbreviation after the offset, which adds nothing to it.
        if (offset.isPresent() && (name == null || name.matches("[A-Z]{3,5}"))) {
            return local.toInstant(offset.get());
        }
        if (name == null) {
            throw new IllegalArgumentException("'" + text + "' has no time zone; add an offset, Z for UTC, or a zone: "
                    + local + "+01:00, " + local + "Z or '" + local + "[Europe/Berlin]'");
        }
        return inZone(local, offset, Zones.parse(name), text);
    }

    private static Instant inZone(LocalDateTime local, Optional<ZoneOffset> offset, ZoneId zone, String text) {
        List<ZoneOffset> valid = zone.getRules().getValidOffsets(local);
        String choices = valid.stream().map(each -> local + each.getId()).collect(Collectors.joining(" or "));
        if (valid.isEmpty()) {
            throw new IllegalArgumentException(
                    "'" + text + "' does not exist: the clocks of " + zone + " skip that time; choose another");
        }
        if (offset.isPresent() && !valid.contains(offset.get())) {
            throw new IllegalArgumentException(
                    "'" + text + "' has an offset that " + zone + " does not have then; there it is " + choices);
        }
        if (offset.isEmpty() && valid.size() > 1) {
            throw new IllegalArgumentException(
                    "'" + text + "' occurs twice, since the clocks go back that night; write " + choices);
        }
        return local.toInstant(offset.orElse(valid.get(0)));
    }

    private static ZoneOffset offset(String text) {
        // Java wants two digits for the hours if minutes follow.
        return ZoneOffset.of(text.replaceFirst("^([-+])([0-9]:?[0-9]{2})$", "$10$2"));
    }

    private static int number(Matcher parts, String group) {
        return Integer.parseInt(Objects.toString(parts.group(group), "0"));
    }
}
