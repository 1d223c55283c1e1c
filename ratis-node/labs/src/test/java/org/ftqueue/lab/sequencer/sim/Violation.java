package org.ftqueue.lab.sequencer.sim;

/** A property of the protocol does not hold. */
final class Violation extends AssertionError {
    private static final long serialVersionUID = 1;

    Violation(String what) {
        super(what);
    }

    static void unless(boolean holds, String format, Object... values) {
        if (!holds) {
            throw new Violation(format.formatted(values));
        }
    }
}
