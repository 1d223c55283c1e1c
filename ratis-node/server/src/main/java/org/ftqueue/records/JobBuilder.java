package org.ftqueue.records;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.internal.wire.queue.PushTable;
import org.ftqueue.text.Excerpts;
import org.jspecify.annotations.Nullable;

/** Collects the values of one record, from either format. Each method throws {@link IllegalArgumentException} for a mistake. */
public final class JobBuilder {
    private static final int LONGEST_TIME = 100;
    private static final Instant ZERO_TIME_OF_GO = Instant.parse("0001-01-01T00:00:00Z");

    private final Set<RecordField> given = EnumSet.noneOf(RecordField.class);
    private byte @Nullable [] body;
    private Optional<Label> group = Optional.empty();
    private Optional<Label> unique = Optional.empty();
    private Optional<Instant> dueAt = Optional.empty();
    private Attributes attributes = Attributes.NONE;
    private boolean untilDone;
    private boolean replace;
    private long delayMillis;
    private long ttlMillis;
    private final JobPast past = new JobPast();

    /** The cause of the exception for a body above the limit. */
    public static final class ItemTooLarge extends IllegalArgumentException {
        private static final long serialVersionUID = 1;

        private ItemTooLarge(int bytes) {
            super("it has " + bytes + " bytes, and the limit is " + Item.MAX_BYTES);
        }
    }

    /** Sets a field from its text. An empty text is no value, except for a body. */
    public void set(RecordField field, String text) {
        if (field == RecordField.IGNORED
                || (text.isEmpty() && field != RecordField.ITEM && field != RecordField.ITEM_BASE64)) {
            return;
        }
        if (!field.isPast()) {
            once(field);
        }
        try {
            switch (field) {
                case ITEM -> setBody(Item.of(whole(text)));
                case ITEM_BASE64 -> setBody(base64(text));
                case GROUP -> group = Optional.of(key(text));
                case UNIQUE -> unique = Optional.of(key(text));
                case UNTIL -> untilDone = PushTable.isUntilDone(text);
                case REPLACE -> replace = isTrue(text);
                case ATTRIBUTES -> attributes = JsonValues.attributes(text);
                case DUE_AT -> dueAt = time(text);
                case DELAY -> delayMillis = delayMillis(text);
                case TTL -> ttlMillis = ttlMillis(Excerpts.cut(text, LONGEST_TIME));
                case STATE,
                        CHECKPOINTS,
                        ID,
                        IDEMPOTENCY_KEY,
                        PUSHED_AT,
                        FAILURE,
                        DELIVERIES,
                        EXPIRES_AT,
                        BATCH,
                        QUEUE -> past.set(field, text);
                case IGNORED -> {}
            }
        } catch (IllegalArgumentException wrong) {
            throw new IllegalArgumentException(field.title() + ": " + wrong.getMessage(), wrong);
        }
        if (delayMillis > 0 && dueAt.isPresent()) {
            throw new IllegalArgumentException("dueAt and delay are given; use only one of them");
        }
    }

    /** Reads a delay. A deadline minus the present time can be negative, which gives 0. */
    public static long delayMillis(String text) {
        String cut = Excerpts.cut(text, LONGEST_TIME);
        boolean negative = cut.startsWith("-")
                && (cut.matches("-[0-9.]++([eE][-+]?[0-9]++|ms|s|m|h|d)?")
                        || Durations.withUnit(cut.substring(1)).isPresent());
        String plain = cut.matches("[0-9]++(\\.[0-9]++)?[eE][-+]?[0-9]{1,2}")
                ? new BigDecimal(cut).setScale(3, RoundingMode.HALF_UP).toPlainString()
                : cut;
        try {
            return negative ? 0 : millis(Durations.parse(plain));
        } catch (IllegalArgumentException refused) {
            throw plain.matches("[0-9]++(\\.[0-9]++)?")
                    ? new IllegalArgumentException(refused.getMessage() + "; a number means seconds", refused)
                    : refused;
        }
    }

    /** Zero is no limit, but a time that is rounded to zero is a mistake. */
    private static long ttlMillis(String text) {
        return millis(text.matches("[^1-9]*+") ? Durations.parse(text) : Durations.parsePositive(text));
    }

    public void setFailedAt(String text) {
        past.setFailedAt(text);
    }

    public void setAttributes(Attributes all) {
        once(RecordField.ATTRIBUTES);
        attributes = all;
    }

    boolean hasBody() {
        return body != null;
    }

    /** Returns the job of the record that begins in this line. */
    public Job build(long line) {
        if (body == null) {
            throw new IllegalArgumentException("the record has no item; give item or itemBase64, or add --rows");
        }
        return new Job(
                line,
                body,
                new PushOptions(
                        delayMillis,
                        Optional.empty(),
                        0,
                        attributes,
                        past.isIn(ItemState.LEASED) ? Optional.empty() : dueAt,
                        ttlMillis,
                        group,
                        unique,
                        replace,
                        Optional.empty(),
                        untilDone),
                past);
    }

    private void once(RecordField field) {
        if (!given.add(field)) {
            throw new IllegalArgumentException(field.title() + " is given twice");
        }
    }

    private void setBody(byte[] bytes) {
        if (body != null && bytes.length == 0) {
            return;
        } else if (body != null && body.length > 0) {
            throw new IllegalArgumentException("item and itemBase64 are given; use only one of them");
        } else if (bytes.length > Item.MAX_BYTES) {
            throw new ItemTooLarge(bytes.length);
        }
        body = bytes;
    }

    /** Returns the text, unless an escape has left half a surrogate pair, which UTF-8 would store as a question mark. */
    public static String whole(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) >= Character.MIN_SURROGATE) {
                if (!StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
                    throw new IllegalArgumentException(
                            "an escape is half of a surrogate pair; use itemBase64 for bytes");
                }
                break;
            }
        }
        return text;
    }

    private static byte[] base64(String text) {
        try {
            return Base64.getDecoder().decode(text.replace("\n", "").replace("\r", ""));
        } catch (IllegalArgumentException other) {
            throw new IllegalArgumentException(Excerpts.quote(text) + " is not Base64", other);
        }
    }

    private static boolean isTrue(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true", "1" -> true;
            case "false", "0" -> false;
            default -> throw new IllegalArgumentException("write true or false, not " + Excerpts.quote(text));
        };
    }

    static Label key(String text) {
        byte[] bytes = Item.of(whole(text));
        if (bytes.length > Label.MAX_BYTES) {
            throw new IllegalArgumentException(
                    "it has " + bytes.length + " bytes, and the limit is " + Label.MAX_BYTES);
        }
        return Label.ofUtf8(bytes);
    }

    private static Optional<Instant> time(String text) {
        Instant time = TimeOfDay.parse(text);
        if (time.equals(ZERO_TIME_OF_GO)) {
            return Optional.empty();
        } else if (time.isBefore(Instant.EPOCH)
                || time.isAfter(
                        Instant.ofEpochMilli(Clock.system().timeOfDayMillis()).plusMillis(PushOptions.MAX_MILLIS))) {
            throw new IllegalArgumentException(Excerpts.quote(text) + " is before 1970, or more than 366 days ahead");
        }
        return Optional.of(time);
    }

    private static long millis(Duration span) {
        if (span.toMillis() > PushOptions.MAX_MILLIS) {
            throw new IllegalArgumentException("the limit is 366 days");
        }
        return span.toMillis();
    }
}
