package org.ftqueue.shell.targets;

import java.io.IOException;
import java.nio.file.Path;
import org.ftqueue.shell.environment.TargetKind;

/** A target whose traffic the shell can disturb, and restore with its {@code heal} command: a Raft cluster or a sequencer group. */
public interface NetworkTarget<I> extends Target<I> {
    /** A lab with such a target, as {@link TargetKind#lab} returns it. */
    interface Source {
        /** Returns the target that this directory holds. Reads its file. */
        NetworkTarget<?> targetIn(Path directory) throws IOException;
    }

    /** Returns false if the members use a transport that the shell cannot disturb. */
    boolean allowsNetworkFaults();

    /** Returns whether a fault is in force that {@code heal} would end. Reads files. */
    boolean hasNetworkFaults() throws IOException;
}
