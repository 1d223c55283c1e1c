package org.ftqueue.lab.sequencer;

/** Told once, on the member's thread, when a member ends without having been asked to. */
public interface MemberEnd {

    /** Another member does not accept this process. One line says why and what would be right. */
    void refused(String hint);

    /** It was asked to leave the group, and the others have everything that they need of it. */
    default void left() {
        // Nobody leaves a group whose members stay.
    }

    /** The order contradicts itself, cannot be applied, or the socket broke; nothing may be answered any more. */
    void halted(Throwable cause);
}
