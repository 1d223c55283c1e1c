package org.ftqueue.it.check;

/** What a client asked and what became of it, whatever it was about. All times are nanoseconds of one monotonic clock. */
public interface ClientEvent {

    /** Who asked: it has one session. */
    int client();

    /** Number of the operation at its client; smaller numbers were asked earlier. */
    long id();

    /** When it was asked for the first time. */
    long invoked();

    /** Its text is how histories are written. */
    Object operation();

    Ending ending();

    /** Whether it is a command, numbered in its session, rather than a read. */
    boolean isCommand();

    /** The cluster has decided it at a position of the order, whether or not it changed something. */
    default boolean isAnswered() {
        return ending() instanceof Ending.Answered;
    }

    /** The answer does not say whether it happened. */
    default boolean isUnknown() {
        return ending() instanceof Ending.Unknown;
    }

    /** The ending of an event that {@link #isAnswered()}. */
    default Ending.Answered answer() {
        return (Ending.Answered) ending();
    }
}
