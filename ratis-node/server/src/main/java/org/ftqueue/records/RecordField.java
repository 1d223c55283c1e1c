package org.ftqueue.records;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.ftqueue.text.Excerpts;
import org.jspecify.annotations.Nullable;

/** The names that a record may have. Those of a push come first. */
public enum RecordField {
    ITEM("item"),
    ITEM_BASE64("itemBase64"),
    GROUP("group"),
    ATTRIBUTES("attributes"),
    DUE_AT("dueAt"),
    DELAY("delay"),
    TTL("ttl"),
    UNIQUE("unique"),
    UNTIL("until"),
    REPLACE("replace"),
    /** In a listing, the {@code dueAt} of a leased item is the end of its lease. */
    STATE("state"),
    CHECKPOINTS("checkpoints"),
    ID("id"),
    IDEMPOTENCY_KEY("idempotencyKey"),
    PUSHED_AT("pushedAt"),
    FAILURE("failure"),
    DELIVERIES("deliveries"),
    EXPIRES_AT("expiresAt"),
    BATCH("batch"),
    QUEUE("queue"),
    /** The other names that a listing adds for readers. */
    IGNORED("bytes");

    static final String NAMES =
            "a record has item or itemBase64, and may have group, attributes, dueAt, delay, ttl, unique, until and replace";

    private static final Map<String, RecordField> BY_NAME = new HashMap<>();

    static {
        for (RecordField field : values()) {
            add(field.title, field);
        }
        Stream.of("holder", "doneAt", "result", "progress").forEach(name -> add(name, IGNORED));
    }

    private final String title;

    RecordField(String title) {
        this.title = title;
    }

    private static void add(String name, RecordField field) {
        BY_NAME.put(name, field);
        BY_NAME.put(normal(name), field);
    }

    /** Returns whether a push cannot have it, so that it belongs to the {@link JobPast}. */
    public boolean isPast() {
        return compareTo(STATE) >= 0 && this != IGNORED;
    }

    /** Returns the name as an export writes it. */
    public String title() {
        return title;
    }

    /** Returns a name without letter case and word separators, so that {@code Due at} equals {@code dueAt}. */
    public static String normal(String name) {
        StringBuilder letters = new StringBuilder();
        for (int i = 0; i < name.length(); i++) {
            char next = name.charAt(i);
            if (next != '_' && next != '-' && !isSpace(next)) {
                letters.append(Character.toLowerCase(next));
            }
        }
        return letters.toString();
    }

    public static boolean isSpace(char c) {
        return c <= ' ' || (c > 0x7f && (Character.isSpaceChar(c) || c == '\uFEFF' || c == '\u200B'));
    }

    /** Returns whether this is a name of the body. */
    public static boolean isBody(String name) {
        RecordField field = BY_NAME.get(normal(name));
        return field == ITEM || field == ITEM_BASE64;
    }

    /**
     * Returns the field with this name, in any spelling.
     *
     * @throws IllegalArgumentException if a record has no such field
     */
    public static RecordField named(String name) {
        RecordField field = find(name);
        if (field != null) {
            return field;
        } else if (name.equals("holder.identity")) {
            throw new IllegalArgumentException(
                    "this is a listing as CSV, which changes some bodies; write the file with 'ftq queue export'");
        }
        throw new IllegalArgumentException(
                "unknown name " + Excerpts.quote(name) + "; " + NAMES + "; with --rows, each row is one body");
    }

    /** Returns the field with this name in any spelling, or null. */
    static @Nullable RecordField find(String name) {
        RecordField field = BY_NAME.get(name);
        return field != null ? field : BY_NAME.get(normal(name));
    }
}
