package org.ftqueue.ordering;

import org.ftqueue.internal.LibraryVersions;
import org.ftqueue.internal.cluster.Level;

/**
 * The order or a stored state has something that a newer version of FTQueue wrote and this one does not know. A replica that
 * guessed, or went on without it, would differ from the others from there on, so it stops.
 */
public final class NewerVersionException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** @param what one line without an end */
    public NewerVersionException(String what) {
        super(what + "; this is FTQueue " + LibraryVersions.ofClient().orElseThrow());
    }

    /** @param needed at which the cluster is */
    public static NewerVersionException of(String cluster, Level needed) {
        return new NewerVersionException(
                cluster + " is at level " + needed.number() + " and needs FTQueue " + needed.since() + " or newer");
    }
}
