package org.ftqueue.api;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.ftqueue.internal.text.JsonScanner;
import org.ftqueue.internal.text.Utf8;

/**
 * The named JSON values that workers have stored with an item. A step is the checkpoint with its name. Immutable.
 *
 * @param all in the order in which each name was first stored, with the reserved names, which begin with {@code ftq.}
 */
public record Checkpoints(Map<String, String> all) {

    /** Of most items. */
    public static final Checkpoints NONE = new Checkpoints(Map.of());

    /** Most bytes of an item's names and values in UTF-8, with 3 more for each name. Its progress does not count. */
    public static final int MAX_BYTES = 60 << 10;

    /** Longest name in bytes of UTF-8. */
    public static final int MAX_NAME_BYTES = 255;

    /** Most arrays or objects inside each other in a value. */
    public static final int MAX_LEVELS = 100;

    /** The reserved name of the {@link Progress}. */
    public static final String PROGRESS = "ftq.progress";

    /** The reserved name under which workers note the replayed pushes of once that are stored. */
    public static final String ONCE = "ftq.once";

    private static final String RESERVED = "ftq.";

    /** A value exceeds {@link #MAX_BYTES} by itself. A worker treats it as {@link Reason#TOO_LARGE}. */
    public static final class TooLargeException extends IllegalArgumentException {
        private static final long serialVersionUID = 1;

        private TooLargeException(int bytes) {
            super(tooLarge(bytes, MAX_BYTES));
        }
    }

    public Checkpoints {
        all = Collections.unmodifiableMap(new LinkedHashMap<>(all));
        Optional.ofNullable(all.get(PROGRESS)).ifPresent(Progress::parse);
    }

    /** Returns the JSON text of each checkpoint and step, without the reserved names. */
    public Map<String, String> values() {
        Map<String, String> values = new LinkedHashMap<>(all);
        values.keySet().removeIf(Checkpoints::isReserved);
        return Collections.unmodifiableMap(values);
    }

    /** Returns the last progress that was stored. */
    public Optional<Progress> progress() {
        return Optional.ofNullable(all.get(PROGRESS)).map(Progress::parse);
    }

    /** Returns them with one value set. Checks no limit. */
    public Checkpoints with(String name, String json) {
        Map<String, String> after = new LinkedHashMap<>(all);
        after.put(name, json);
        return new Checkpoints(after);
    }

    /** Returns the {@link #values} as one JSON object. */
    public String toJson() {
        return values().entrySet().stream()
                .map(each -> JsonScanner.quote(each.getKey()) + ":" + each.getValue())
                .collect(Collectors.joining(",", "{", "}"));
    }

    /** Returns whether only FTQueue's libraries store a value with this name. */
    public static boolean isReserved(String name) {
        return name.startsWith(RESERVED);
    }

    /** Throws {@link IllegalArgumentException} unless a user's checkpoint or step may have this name. */
    public static void requireUserName(String name) {
        requireName(name);
        if (name.startsWith(RESERVED)) {
            throw new IllegalArgumentException(
                    "names of checkpoints that begin with '" + RESERVED + "' are reserved; choose another");
        }
    }

    /** Returns the error for checkpoints of so many bytes, on an item that has space for {@code allowedBytes}. */
    public static String tooLarge(int bytes, int allowedBytes) {
        return "the checkpoints are too large: " + bytes + " bytes, and at most " + allowedBytes + " are allowed"
                + (allowedBytes < MAX_BYTES ? " beside this body (1 MiB together)" : "")
                + "; store large values elsewhere, and save a reference";
    }

    private static void requireName(String name) {
        int bytes = Utf8.length(name);
        if (bytes == 0 || bytes > MAX_NAME_BYTES) {
            throw new IllegalArgumentException(
                    "the name of a checkpoint has 1 to " + MAX_NAME_BYTES + " bytes of UTF-8, not " + bytes);
        } else if (!Utf8.canEncode(name)) {
            throw new IllegalArgumentException("the name of a checkpoint must be valid Unicode");
        }
    }

    static void check(String name, String json) {
        requireName(name);
        int bytes = storedBytes(name, json);
        if (bytes > MAX_BYTES) {
            throw new TooLargeException(bytes);
        }
        JsonScanner in = new JsonScanner(
                json,
                "the value of a checkpoint must be JSON of at most " + MAX_LEVELS
                        + " levels, such as 7 or \"text\" with its quotes");
        in.requireValue(MAX_LEVELS);
        in.require(Utf8.canEncode(json));
    }

    static int storedBytes(String name, String json) {
        return Byte.BYTES + Utf8.length(name) + Short.BYTES + Utf8.length(json);
    }
}
