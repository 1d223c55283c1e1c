package org.ftqueue.internal.env;

import java.util.concurrent.TimeUnit;

/**
 * What is done on purpose to everything between this process and another node, in each direction. Nothing is lost or changed,
 * since TCP would not let that happen, and the order stays.
 *
 * @param cut         nothing gets through until this ends; connections stay open and hear nothing
 * @param delayMillis everything arrives so much later
 */
public record LinkFault(boolean cut, long delayMillis) {
    public static final LinkFault NONE = new LinkFault(false, 0);
    public static final LinkFault CUT = new LinkFault(true, 0);
    public static final long LONGEST_DELAY_MILLIS = TimeUnit.HOURS.toMillis(1);

    private static final String CUT_WORD = "cut";

    public LinkFault {
        if (delayMillis < 0 || delayMillis > LONGEST_DELAY_MILLIS) {
            throw new IllegalArgumentException(
                    "a link is slow by 0 to " + LONGEST_DELAY_MILLIS + " ms, not by " + delayMillis);
        }
    }

    public static LinkFault slow(long delayMillis) {
        return new LinkFault(false, delayMillis);
    }

    public boolean isNone() {
        return equals(NONE);
    }

    /** Reads what {@link #toString} writes. */
    static LinkFault parse(String text) {
        return text.equals(CUT_WORD) ? CUT : slow(Long.parseLong(text));
    }

    @Override
    public String toString() {
        return cut ? CUT_WORD : Long.toString(delayMillis);
    }
}
