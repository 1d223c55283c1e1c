package org.ftqueue.shell.restore;

import java.util.Optional;
import org.ftqueue.shell.environment.Failure;
import picocli.CommandLine.Option;

/** {@code --paused} and {@code --no-paused}, of each command that makes a cluster from an earlier state. */
public final class PauseOption {
    @Option(
            names = "--paused",
            description = "Pause all restored queues. This is the default whenever finished jobs may run again.")
    private boolean paused;

    @Option(names = "--no-paused", description = "Let the restored queues deliver as soon as the nodes run.")
    private boolean notPaused;

    /**
     * Returns whether the user wants the queues paused; empty without either option.
     *
     * @throws Failure if both are given
     */
    public Optional<Boolean> choice() {
        if (paused && notPaused) {
            throw Failure.usage("--paused and --no-paused contradict each other; give one of them");
        }
        return paused || notPaused ? Optional.of(paused) : Optional.empty();
    }

    /** Returns whether the queues of a state that may lack confirmed requests begin paused. */
    public boolean pauses() {
        return choice().orElse(true);
    }
}
