package org.ftqueue.shell.environment;

import java.nio.file.Path;
import java.util.Optional;
import org.ftqueue.internal.discovery.ContextFile;
import org.ftqueue.shell.environment.ClusterChoice.Source;
import org.ftqueue.shell.environment.KnownContexts.Known;

/**
 * Names the cluster of a command, before any of the cluster's files is read.
 *
 * @param text the value of the option or variable, or the {@linkplain ClusterPlace place} of the current context; may hold a secret
 */
public record ClusterReference(Source source, String text) {

    /**
     * Returns the first of {@code --connect}, {@code --dir}, {@code --context}, the two variables and the current context; empty if none
     * of them names a cluster.
     *
     * @throws Failure if the variables decide, and both are set
     */
    public static Optional<ClusterReference> find(ClusterOptions options, Environment environment) {
        if (options.connect().isPresent()) {
            return named(Source.CONNECT_OPTION, options.connect().get());
        } else if (options.directory().isPresent()) {
            return named(Source.DIR_OPTION, options.directory().get().toString());
        } else if (options.context().isPresent()) {
            if (ContextFile.isText(options.context().get())) {
                throw Failure.usage("--context takes a name or a file: other users can read a command line; "
                        + ClusterChoice.CONTEXT_VARIABLE + " takes the text itself");
            }
            return named(Source.CONTEXT_OPTION, options.context().get());
        } else if (!variableDecides(environment)) {
            return environment.state().current().flatMap(place -> named(Source.CURRENT, place.text()));
        }
        String addresses = variable(ClusterChoice.VARIABLE, environment);
        String context = variable(ClusterChoice.CONTEXT_VARIABLE, environment);
        if (!addresses.isEmpty() && !context.isEmpty()) {
            throw Failure.configuration("both FTQ_CONNECT and FTQ_CONTEXT are set; unset one of them");
        }
        return context.isEmpty() ? named(Source.CONNECT_VARIABLE, addresses) : named(Source.CONTEXT_VARIABLE, context);
    }

    /** As {@link #find}, and throws a {@link Failure} if there is none. */
    static ClusterReference of(ClusterOptions options, Environment environment) {
        return find(options, environment).orElseThrow(() -> {
            environment.state().requireNoTest();
            return Failure.configuration("no cluster is chosen: start one with 'ftq local start', or"
                    + " name one with --context NAME|FILE or --connect HOST:PORT");
        });
    }

    private static Optional<ClusterReference> named(Source source, String text) {
        return Optional.of(new ClusterReference(source, text));
    }

    /** Returns whether commands without an option for their cluster go to that of {@code FTQ_CONNECT} or {@code FTQ_CONTEXT}. */
    public static boolean variableDecides(Environment environment) {
        boolean set = !variable(ClusterChoice.VARIABLE, environment).isEmpty()
                || !variable(ClusterChoice.CONTEXT_VARIABLE, environment).isEmpty();
        return set && !environment.state().chosenHere();
    }

    private static String variable(String name, Environment environment) {
        return environment.variables().getOrDefault(name, "").strip();
    }

    /** Returns the place of the current or remembered context that this names; empty for anything else. Reads a file. */
    public Optional<ClusterPlace> place(Environment environment) {
        return switch (source) {
            case CONNECT_OPTION, DIR_OPTION, CONNECT_VARIABLE -> Optional.empty();
            case CONTEXT_OPTION, CONTEXT_VARIABLE ->
                environment.state().contexts().named(text).map(Known::place);
            case CURRENT -> Optional.of(new ClusterPlace(text));
        };
    }

    /** Returns the directory of the cluster or group; empty if it is known by its addresses. Reads a file. */
    public Optional<Path> directory(Environment environment) {
        return source == Source.DIR_OPTION
                ? Optional.of(Path.of(text))
                : place(environment).flatMap(ClusterPlace::directory);
    }

    /** Returns what a message calls the source. */
    @Override
    public String toString() {
        return source.words();
    }
}
