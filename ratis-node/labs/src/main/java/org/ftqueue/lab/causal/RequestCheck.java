package org.ftqueue.lab.causal;

import java.util.List;
import java.util.Optional;

/** Why a request cannot be served here, in a line for its client. */
final class RequestCheck {
    private final CausalSettings settings;
    private final Holdings applied;

    RequestCheck(CausalSettings settings, Holdings applied) {
        this.settings = settings;
        this.applied = applied;
    }

    /**
     * A client at its home knows nothing that its home does not know.
     *
     * @param time Lamport time here, and so no smaller than that of anything applied
     */
    Optional<String> objection(List<Dependency> dependencies, long time) {
        for (Dependency dependency : dependencies) {
            if (!settings.exists(dependency.origin())) {
                return Optional.of("there is no data centre " + dependency.origin() + "; there are 1 to "
                        + settings.dataCentres());
            }
            if (!applied.contains(dependency.origin(), dependency.number())
                    || dependency.version().time() > time) {
                return Optional.of("the client knows " + dependency + ", which is not at data centre " + settings.self()
                        + " yet; ask again later, or at the data centre that showed it");
            }
        }
        return Optional.empty();
    }

    /** @param time Lamport time here */
    Optional<String> objection(Request.Put put, long time) {
        if (put.time() < 0 || put.time() >= Version.MAX_TIME) {
            return Optional.of(
                    "a client's Lamport time is 0 to " + (Version.MAX_TIME - 1) + " when it writes, not " + put.time());
        }
        if (time >= Version.MAX_TIME) {
            return Optional.of(
                    "the Lamport time has reached its maximum, " + Version.MAX_TIME + ": no later write is possible");
        }
        return Write.objection(put.key(), put.value(), put.dependencies().size());
    }
}
