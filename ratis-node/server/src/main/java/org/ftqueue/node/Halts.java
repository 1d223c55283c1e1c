package org.ftqueue.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.ftqueue.observe.EventLog;
import org.ftqueue.ordering.MalformedSnapshotException;
import org.ftqueue.ordering.NewerVersionException;
import org.ftqueue.statemachine.BrokenState;
import org.ftqueue.statemachine.Replica;
import org.ftqueue.text.StackTraces;
import org.jspecify.annotations.Nullable;

/** Ends a node whose state or disk cannot be trusted. Nothing may be answered any more, so nothing is closed in order. Thread-safe. */
final class Halts {
    private final Path directory;
    private final Replica replica;
    private final EventLog events;

    Halts(Path directory, Replica replica, EventLog events) {
        this.directory = directory;
        this.replica = replica;
        this.events = events;
    }

    /** Prepares the start of the engine. */
    void begin() throws IOException {
        HaltFile.deleteWhenPassed(directory, replica);
    }

    /** Explains the halt, and ends the process. A broken state is the real cause of whatever another thread has met since. */
    void halt(String why, @Nullable Throwable cause) {
        BrokenState broken = replica.broken().orElse(cause == null ? null : BrokenState.outsideEntry(cause));
        if (broken != null && broken.cause() instanceof NewerVersionException) {
            events.halt(why, broken.cause(), FtqNode.EXIT_CANNOT_START);
        } else if (broken == null || !(broken.isBug() || broken.cause() instanceof Error)) {
            events.halt(why, cause, FtqNode.EXIT_HALTED);
        } else {
            try {
                publish(
                        broken.index() == BrokenState.NO_ENTRY
                                ? why
                                : "log entry " + broken.index() + " cannot be applied",
                        broken);
            } finally {
                events.exit(FtqNode.EXIT_HALTED);
            }
        }
    }

    /** Explains a failed start if a bug has caused it, and then returns one line about it. */
    Optional<String> explainFailedStart(Exception failure) {
        Optional<BrokenState> malformed = StackTraces.causes(failure)
                .filter(MalformedSnapshotException.class::isInstance)
                .findFirst()
                .map(BrokenState::outsideEntry);
        return replica.broken().or(() -> malformed).filter(BrokenState::isBug).map(broken -> {
            publish("its stored state cannot be loaded", broken);
            return "loading its state met a bug in FTQueue; see " + directory.resolve(HaltFile.NAME);
        });
    }

    private synchronized void publish(String why, BrokenState broken) {
        new HaltReport(broken).publish(why, directory, events);
    }
}
