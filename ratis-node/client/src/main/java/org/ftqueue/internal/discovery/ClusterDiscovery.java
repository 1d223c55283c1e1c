package org.ftqueue.internal.discovery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.tls.Secrets;
import org.ftqueue.tls.PemSource;
import org.ftqueue.tls.Tls;

/** Finds a cluster and credentials in the environment and in the state of ftq, by the rules of the Python client. For one use. */
public final class ClusterDiscovery {
    private static final String CONTEXT = "FTQ_CONTEXT";

    private final Map<String, String> variables;

    private ClusterDiscovery(Map<String, String> variables) {
        this.variables = variables;
    }

    /**
     * Returns the addresses, with their credentials. Reads files.
     *
     * @throws IllegalStateException if no cluster is chosen, or a variable or file cannot be used
     */
    public static List<NodeAddress> find(Map<String, String> variables) {
        try {
            return new ClusterDiscovery(variables).find();
        } catch (IOException | IllegalArgumentException wrong) {
            // No cause: its message may quote a secret that is in the wrong variable.
            throw new IllegalStateException(
                    "cannot connect to a cluster: " + Secrets.hide(String.valueOf(wrong.getMessage())));
        }
    }

    private List<NodeAddress> find() throws IOException {
        Optional<String> addresses = variable("FTQ_CONNECT");
        Optional<String> context = variable(CONTEXT);
        if (addresses.isPresent() && context.isPresent()) {
            throw new IOException("both FTQ_CONNECT and FTQ_CONTEXT are set; unset one of them");
        } else if (addresses.isEmpty()) {
            return context.isPresent() ? ofContext(context.get()) : current();
        }
        List<NodeAddress> nodes = NodeAddress.parseList(addresses.get());
        Optional<Tls> identity = ClientCredentials.identity(
                source("FTQ_CERTIFICATE"),
                source("FTQ_PRIVATE_KEY"),
                source("FTQ_AUTHORITY"),
                variable("FTQ_ACCESS_KEY").map(keyOrFile -> path(keyOrFile).toString()),
                variable("FTQ_CLUSTER_NAME"));
        return nodes.stream().map(node -> node.as(identity)).toList();
    }

    /** The value is the context's text, a name that ftq remembers, or a file. */
    private List<NodeAddress> ofContext(String value) throws IOException {
        if (ContextFile.isText(value)) {
            return ContextFile.parse(CONTEXT, value).nodes();
        }
        Optional<String> place = ClusterDirectory.read(state().resolve("clusters"))
                .lines()
                .filter(line -> line.startsWith(value + "\t"))
                .map(line -> line.substring(value.length() + 1))
                .findFirst();
        if (place.filter(text -> text.startsWith("/")).isPresent()) {
            return ofDirectory(Path.of(place.get()));
        } else if (place.filter(value::equals).isPresent()) {
            return ContextFile.readRemembered(ContextFile.fileOf(state(), value))
                    .nodes();
        } else if (!Files.exists(path(value)) || Files.isDirectory(path(value))) {
            throw new IOException(
                    CONTEXT + ": '" + value + "' is neither a file nor a context of ftq; 'ftq use' lists the contexts");
        }
        return ContextFile.read(path(value)).nodes();
    }

    /** A person who looks at production with ftq must not send the programs of that machine there. */
    private List<NodeAddress> current() throws IOException {
        String current = ClusterDirectory.read(state().resolve("current")).strip();
        String remedy = " or FTQ_CONNECT to HOST:PORT, or start a cluster with 'ftq local start'";
        if (current.isEmpty()) {
            throw new IOException("none is chosen; set FTQ_CONTEXT to a context's name or file," + remedy);
        } else if (!current.startsWith("/") || !Files.exists(Path.of(current, "founded"))) {
            throw new IOException("the current context of ftq is " + current + ", and a program follows only one that"
                    + " 'ftq local' has started; set FTQ_CONTEXT to a context's name or file," + remedy);
        }
        return ofDirectory(Path.of(current));
    }

    /** The files of a cluster's directory decide alone. */
    private List<NodeAddress> ofDirectory(Path directory) throws IOException {
        ClusterDirectory cluster = new ClusterDirectory(directory, state().resolve("resolved"));
        Optional<Tls> identity = ClientCredentials.identity(
                cluster.path("certificate").map(all -> PemSource.file(all.resolve("admin.pem"))),
                Optional.empty(),
                cluster.path("authority").map(PemSource::file),
                Optional.empty(),
                Optional.empty());
        return cluster.nodes().stream().map(node -> node.as(identity)).toList();
    }

    private Path state() {
        return path(variable("XDG_STATE_HOME").orElse("~/.local/state")).resolve("ftqueue");
    }

    private Optional<PemSource> source(String name) {
        return variable(name)
                .map(value -> PemSource.isText(value) ? PemSource.text(name, value) : PemSource.file(path(value)));
    }

    private Path path(String text) {
        return text.startsWith("~/")
                ? Path.of(variable("HOME").orElse(System.getProperty("user.home")), text.substring(2))
                : Path.of(text);
    }

    private Optional<String> variable(String name) {
        return Optional.ofNullable(variables.get(name)).map(String::strip).filter(value -> !value.isEmpty());
    }
}
