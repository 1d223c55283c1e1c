package org.ftqueue.shell.environment;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.ftqueue.tls.AccessKey;
import org.ftqueue.tls.PemSource;
import org.ftqueue.tls.Tls;

/**
 * The clusters that the commands of one shell have chosen. A choice parses YAML, JSON and certificates, which costs many times more than
 * a request, so it is kept while everything that it was made from stays the same: the options, the variables, the current cluster, the
 * cluster's files, and the user's certificate or access key. No command has to announce a change, and a change by another process counts
 * too. Thread-safe.
 */
public final class ChosenClusters {
    private record Chosen(
            ClusterChoice choice, Map<String, String> variables, FileVersions files, Optional<String> key) {
        boolean isCurrent(Environment environment) {
            return variables.equals(environment.variables()) && files.areCurrent() && key.equals(keyOf(choice));
        }
    }

    /** The keys are lists, because the first call of a record's {@code hashCode} generates dozens of classes. */
    private final Map<List<Object>, Chosen> chosen = new ConcurrentHashMap<>();

    /**
     * Returns the cluster of a command with these options. Blocks on the disk.
     *
     * @throws Failure if there is none, or its files cannot be used
     */
    public ClusterChoice choose(ClusterOptions options, Credentials credentials, Environment environment) {
        ClusterReference reference = ClusterReference.of(options, environment);
        List<Object> words = List.of(
                reference.source(),
                reference.text(),
                credentials.certificate(),
                credentials.key(),
                credentials.privateKey(),
                credentials.authority(),
                credentials.clusterName());
        Chosen before = chosen.get(words);
        if (before != null && before.isCurrent(environment)) {
            return before.choice();
        }
        FileVersions files = new FileVersions();
        ClusterChoice choice = ClusterChoice.of(reference, environment, files).as(credentials, environment);
        // It does not matter that these were read first: the client itself looks for a renewal before each connection.
        tlsOf(choice).map(Tls::files).ifPresent(own -> {
            own.certificate().path().ifPresent(files::add);
            own.keySource().path().ifPresent(files::add);
            own.authority().flatMap(PemSource::path).ifPresent(files::add);
        });
        chosen.put(words, new Chosen(choice, environment.variables(), files, keyOf(choice)));
        return choice;
    }

    /** Returns the choices that came from a remembered context. */
    List<ClusterChoice> remembered() {
        List<ClusterChoice> remembered = new ArrayList<>();
        for (Chosen one : chosen.values()) {
            if (one.choice().context().isPresent()
                    && one.choice().context().get().name().isPresent()) {
                remembered.add(one.choice());
            }
        }
        return remembered;
    }

    /** Makes the next command choose again, because a cluster could not be reached or has refused the user. */
    public void forget() {
        chosen.clear();
    }

    /** Reads the key's file, if there is one. */
    private static Optional<String> keyOf(ClusterChoice choice) {
        return tlsOf(choice).flatMap(Tls::key).map(AccessKey::text);
    }

    private static Optional<Tls> tlsOf(ClusterChoice choice) {
        return choice.nodes().get(0).tls();
    }
}
