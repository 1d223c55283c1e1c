package org.ftqueue.shell.environment;

import java.nio.file.Path;
import java.util.Optional;
import org.ftqueue.shell.environment.ClusterChoice.Source;

/**
 * Names the cluster of a command, before any of the cluster's files is read.
 *
 * @param directory of a local cluster or group; empty if the text has addresses
 * @param text the addresses, or the directory as it was given
 */
record ClusterReference(Source source, Optional<Path> directory, String text) {

    /**
     * Returns the first of {@code --connect}, {@code --dir}, {@code FTQ_CONNECT} and the current cluster.
     *
     * @throws Failure if none of them names a cluster
     */
    static ClusterReference of(Optional<String> connect, Optional<Path> directory, Environment environment) {
        if (connect.isPresent()) {
            return new ClusterReference(Source.CONNECT_OPTION, Optional.empty(), connect.get());
        }
        if (directory.isPresent()) {
            return new ClusterReference(
                    Source.DIR_OPTION, directory, directory.get().toString());
        }
        if (ClusterChoice.variableDecides(environment)) {
            String addresses = environment.variables().getOrDefault(ClusterChoice.VARIABLE, "");
            return new ClusterReference(Source.CONNECT_VARIABLE, Optional.empty(), addresses);
        }
        ClusterPlace current = environment
                .state()
                .current()
                .orElseThrow(() -> Failure.configuration(
                        "no cluster is chosen: start one with 'ftq local start' or name one with --connect HOST:PORT"));
        return new ClusterReference(Source.CURRENT, current.directory(), current.text());
    }

    /** Returns what an error message calls the source. */
    String sourceName() {
        return switch (source) {
            case CONNECT_OPTION -> "--connect";
            case DIR_OPTION -> "--dir";
            case CONNECT_VARIABLE -> ClusterChoice.VARIABLE;
            case CURRENT -> "the current cluster";
        };
    }
}
