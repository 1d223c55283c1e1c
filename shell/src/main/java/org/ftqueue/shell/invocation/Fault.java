package org.ftqueue.shell.invocation;

import java.util.List;

/**
 * A fault that a shell causes. It lasts until {@link ShellState#repaired} names its kind and subject.
 *
 * @param subjects the affected nodes, members, links or programs, as messages name them
 * @param text such as {@code kill n2}
 */
public record Fault(Kind kind, List<String> subjects, String text) {
    /** What a fault does to its subjects. A subject has at most one fault of each kind. */
    public enum Kind {
        /** The process does not run. This also ends a pause. */
        DOWN,
        PAUSED,
        /** Traffic is cut, delayed or lost. */
        NETWORK,
        /** The leader hands over. It needs no repair. */
        HANDOVER
    }

    /** Hears of the faults of one shell, on the thread that causes or repairs them. It must not block. */
    public interface Listener {
        /** Is called just before the fault begins. */
        void began(Fault fault);

        /** Is called after a repair, also for subjects that had no such fault. */
        void repaired(Kind kind, List<String> subjects);
    }

    /** Copies the list. */
    public Fault {
        subjects = List.copyOf(subjects);
    }

    /** Returns the fault of one subject, with the text {@code VERB SUBJECT}. */
    public static Fault of(Kind kind, String verb, String subject) {
        return new Fault(kind, List.of(subject), verb + " " + subject);
    }
}
