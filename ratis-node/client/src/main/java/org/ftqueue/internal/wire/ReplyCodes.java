package org.ftqueue.internal.wire;

import java.util.function.ToIntFunction;

/**
 * Turns the codes in a node's replies into constants. A newer node may send a code that this version does not know; the rest of its reply
 * is still valid. Commands and stored data are read with the strict {@code ofCode} of each enum instead, since a node must not guess.
 */
public final class ReplyCodes {
    private ReplyCodes() {}

    /** Returns the constant with this code, or else {@code unknown}. */
    public static <E extends Enum<E>> E constant(int code, ToIntFunction<E> codeOf, E unknown) {
        for (E each : unknown.getDeclaringClass().getEnumConstants()) {
            if (codeOf.applyAsInt(each) == code) {
                return each;
            }
        }
        return unknown;
    }
}
