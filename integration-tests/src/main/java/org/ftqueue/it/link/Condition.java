package org.ftqueue.it.link;

import java.time.Duration;

/**
 * What a link does to the bytes on it. None is ever lost or changed: TCP would not let that happen.
 *
 * @param cut            nothing gets through, not even the news that a connection was closed, until this ends
 * @param delay          everything arrives so much later
 * @param bytesPerSecond of each connection; 0 for as fast as it goes
 */
public record Condition(boolean cut, Duration delay, int bytesPerSecond) {
    public static final Condition GOOD = new Condition(false, Duration.ZERO, 0);
    public static final Condition CUT = new Condition(true, Duration.ZERO, 0);

    public static Condition slow(int delayMillis) {
        return slow(Duration.ofMillis(delayMillis));
    }

    /** Returns a link that only delays, however many bytes are in flight. The delay may be a fraction of a millisecond. */
    public static Condition slow(Duration delay) {
        return new Condition(false, delay, 0);
    }

    public static Condition narrow(int bytesPerSecond) {
        return new Condition(false, Duration.ZERO, bytesPerSecond);
    }

    @Override
    public String toString() {
        return cut
                ? "cut"
                : !delay.isZero()
                        ? delay.toMillis() + " ms late"
                        : bytesPerSecond > 0 ? bytesPerSecond + " bytes/s" : "good";
    }
}
