package org.ftqueue.statemachine.machine;

import java.util.regex.Pattern;
import org.ftqueue.api.Label;

/** Tells the queue in which outbox relays keep their checkpoint from a queue of jobs. No other code knows the form of its label. */
public final class RelayLabel {
    /** Begins each such label. */
    public static final String PREFIX = "ftq.outbox.";

    private static final Pattern FORM = Pattern.compile(Pattern.quote(PREFIX) + "[0-9a-f]{16}");

    private RelayLabel() {}

    /** Returns whether a text has the form of the labels that relays choose. */
    public static boolean is(String text) {
        return text.startsWith(PREFIX) && FORM.matcher(text).matches();
    }

    /** As {@link #is(String)}. */
    public static boolean is(Label label) {
        return is(label.toString());
    }
}
