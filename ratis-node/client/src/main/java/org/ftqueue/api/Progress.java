package org.ftqueue.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.OptionalLong;
import org.ftqueue.internal.text.JsonScanner;
import org.ftqueue.internal.text.Utf8;

/**
 * How far a job is, as its worker last reported. The numbers are not negative.
 *
 * @param done  may exceed the total
 * @param total empty if it is unknown
 * @param text  cut to {@link #MAX_TEXT_BYTES}; may be empty
 */
public record Progress(long done, OptionalLong total, String text) {

    /** Longest text in bytes of UTF-8. */
    public static final int MAX_TEXT_BYTES = 256;

    /** Enough for a text in which every byte is escaped. */
    private static final int MAX_JSON_CHARACTERS = 2_000;

    public Progress {
        if (done < 0 || total.orElse(0) < 0) {
            throw new IllegalArgumentException(
                    "the numbers of a progress are 0 or more, not " + Math.min(done, total.orElse(0)));
        }
        // Encoding replaces half of a surrogate pair, which JSON would refuse.
        text = Utf8.cut(new String(text.getBytes(UTF_8), UTF_8), MAX_TEXT_BYTES);
    }

    String toJson() {
        return "[" + done + "," + (total.isPresent() ? Long.toString(total.getAsLong()) : "null") + ","
                + JsonScanner.quote(text) + "]";
    }

    static Progress parse(String json) {
        JsonScanner in = new JsonScanner(
                json, "a progress must be [DONE, TOTAL or null, \"TEXT of at most " + MAX_TEXT_BYTES + " bytes\"]");
        in.require(json.length() <= MAX_JSON_CHARACTERS && in.skip('['));
        long done = in.count();
        in.require(in.skip(','));
        OptionalLong total = in.skipNull() ? OptionalLong.empty() : OptionalLong.of(in.count());
        in.require(in.skip(','));
        String text = in.string();
        in.require(Utf8.length(text) <= MAX_TEXT_BYTES && in.skip(']'));
        in.requireEnd();
        return new Progress(done, total, text);
    }
}
