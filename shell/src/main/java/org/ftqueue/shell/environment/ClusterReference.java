package org.ftqueue.shell.environment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.ftqueue.internal.discovery.ClusterDiscovery;
import org.ftqueue.internal.discovery.ContextFile;
import org.ftqueue.internal.tls.Secrets;
import org.ftqueue.shell.environment.ClusterChoice.Source;

/**
 * Names the cluster of a command, before any of the cluster's files is read.
 *
 * @param text the value of the option or variable, the name of the current context, or the directory of a temporary cluster; may hold a
 *     secret
 */
public record ClusterReference(Source source, String text) {

    /**
     * Returns the first of {@code --connect}, {@code --dir}, {@code --context}, the two variables and the current context; empty if none
     * of them names a cluster.
     *
     * @throws Failure if the variables decide, and both are set or one is empty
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
            StateDirectory state = environment.state();
            return state.temporary()
                    .map(Path::toString)
                    .or(state::current)
                    .flatMap(text -> named(Source.CURRENT, text));
        }
        try {
            String variable = rules(environment).decidingVariable().orElseThrow();
            return named(
                    variable.equals(ClusterChoice.VARIABLE) ? Source.CONNECT_VARIABLE : Source.CONTEXT_VARIABLE,
                    environment.variables().getOrDefault(variable, "").strip());
        } catch (IOException e) {
            throw Failure.configuration(String.valueOf(e.getMessage()));
        }
    }

    private static ClusterDiscovery rules(Environment environment) {
        return new ClusterDiscovery(environment.variables(), environment.state().path());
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
        boolean set = environment.variables().containsKey(ClusterChoice.VARIABLE)
                || environment.variables().containsKey(ClusterChoice.CONTEXT_VARIABLE);
        return set && !environment.state().chosenHere();
    }

    /** Returns the directory of the cluster or group; empty if it is known by its addresses. Reads files. */
    public Optional<Path> directory(Environment environment) {
        KnownContexts known = environment.state().contexts();
        if (ContextFile.NAME.matcher(text).matches()
                && source != Source.DIR_OPTION
                && !Files.exists(known.fileOf(text))) {
            known.convertOlderState();
        }
        return switch (source) {
            case CONNECT_OPTION, CONNECT_VARIABLE -> Optional.empty();
            case DIR_OPTION -> Optional.of(Path.of(text));
            case CONTEXT_OPTION, CONTEXT_VARIABLE -> known.directoryOf(text);
            case CURRENT ->
                environment
                        .state()
                        .temporary()
                        .map(KnownContexts::canonical)
                        .or(() -> environment.state().directoryOfCurrent(text));
        };
    }

    /** Reads the context that this names, or throws a {@link Failure}. */
    ContextFile context(Environment environment) {
        KnownContexts known = environment.state().contexts();
        try {
            return source == Source.CURRENT
                    ? known.read(text)
                    : rules(environment)
                            .context(toString(), text)
                            .orElseThrow(() -> Failure.configuration(this + ": '" + Secrets.hide(text)
                                    + "' is neither a remembered context nor a file; " + known.choices()));
        } catch (IOException | IllegalArgumentException e) {
            throw Failure.configuration(String.valueOf(e.getMessage()));
        }
    }

    /** Returns what a message calls the source. */
    @Override
    public String toString() {
        return source.words();
    }
}
