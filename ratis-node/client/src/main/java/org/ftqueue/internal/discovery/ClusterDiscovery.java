package org.ftqueue.internal.discovery;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.env.UserSecret;
import org.ftqueue.internal.env.UserState;
import org.ftqueue.internal.tls.Secrets;
import org.ftqueue.tls.PemSource;
import org.ftqueue.tls.Tls;

/** The rules by which the shell and the Java client find a cluster and credentials. Python's {@code _settings.py} has the same. Immutable. */
public final class ClusterDiscovery {
    /** The variable with the addresses of some nodes. */
    public static final String CONNECT = "FTQ_CONNECT";

    /** The variable with the name of a remembered context, the path of a context file, or its text. */
    public static final String CONTEXT = "FTQ_CONTEXT";

    private final Map<String, String> variables;
    private final Path state;

    /** Creates the rules for these environment variables and this state directory of ftq. */
    public ClusterDiscovery(Map<String, String> variables, Path state) {
        this.variables = variables;
        this.state = state;
    }

    /**
     * Returns the addresses, with their credentials. Reads files.
     *
     * @throws IllegalStateException if no cluster is chosen, or a variable or file cannot be used
     */
    public static List<NodeAddress> find(Map<String, String> variables) {
        try {
            return new ClusterDiscovery(variables, UserState.directory(variables)).find();
        } catch (IOException | IllegalArgumentException wrong) {
            // No cause: its message may quote a secret that is in the wrong variable.
            throw new IllegalStateException(
                    "cannot connect to a cluster: " + Secrets.hide(String.valueOf(wrong.getMessage())));
        }
    }

    private List<NodeAddress> find() throws IOException {
        Optional<String> deciding = decidingVariable();
        if (deciding.isEmpty()) {
            return current().nodes();
        }
        String value = deciding.flatMap(this::variable).orElseThrow();
        if (deciding.get().equals(CONTEXT)) {
            return context(CONTEXT, value)
                    .orElseThrow(() -> new IOException(CONTEXT + ": '" + value
                            + "' is neither a file nor a context of ftq; 'ftq use' lists the contexts"))
                    .nodes();
        }
        List<NodeAddress> nodes = NodeAddress.parseList(value);
        Optional<Tls> identity = ClientCredentials.identity(
                source("FTQ_CERTIFICATE"),
                source("FTQ_PRIVATE_KEY"),
                source("FTQ_AUTHORITY"),
                variable("FTQ_ACCESS_KEY")
                        .filter(text -> !UserSecret.isOne(text))
                        .map(keyOrFile -> UserState.path(keyOrFile, variables).toString()),
                variable("FTQ_CLUSTER_NAME"));
        return nodes.stream().map(node -> node.as(identity)).toList();
    }

    /**
     * Returns {@link #CONNECT} or {@link #CONTEXT}, whichever names the cluster; empty if neither is set.
     *
     * @throws IOException if both have a value, or if those that are set are empty: a lost value must not lead to the current cluster
     */
    public Optional<String> decidingVariable() throws IOException {
        List<String> set =
                Stream.of(CONNECT, CONTEXT).filter(variables::containsKey).toList();
        List<String> filled =
                set.stream().filter(name -> variable(name).isPresent()).toList();
        if (filled.size() > 1) {
            throw new IOException("both FTQ_CONNECT and FTQ_CONTEXT are set; unset one of them");
        } else if (filled.isEmpty() && !set.isEmpty()) {
            throw new IOException(set.get(0) + " is empty; give it a value, or unset it");
        }
        return filled.stream().findFirst();
    }

    /**
     * Returns the context whose text, remembered name or file is the value; empty if it is none of these. Reads files.
     *
     * @param source what messages call the value
     */
    public Optional<ContextFile> context(String source, String value) throws IOException {
        if (ContextFile.isText(value)) {
            return Optional.of(ContextFile.parse(source, value));
        }
        Optional<ContextFile> remembered = ContextFile.remembered(state, value);
        Path file = UserState.path(value, variables);
        return remembered.isPresent() || !Files.exists(file) || Files.isDirectory(file)
                ? remembered
                : Optional.of(ContextFile.read(file));
    }

    /** A person who looks at production with ftq must not send the programs of that machine there. */
    private ContextFile current() throws IOException {
        Path file = state.resolve("current");
        String name =
                Files.isReadable(file) ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8).strip() : "";
        String remedy = "set FTQ_CONTEXT to a context's name or file, or FTQ_CONNECT to HOST:PORT, or start a cluster"
                + " with 'ftq local start'";
        if (name.isEmpty()) {
            throw new IOException("none is chosen; " + remedy);
        } else if (!ContextFile.NAME.matcher(name).matches()) {
            throw new IOException(file + " is from an ftq before 0.11.0; run 'ftq use' of 0.11.0 once, or " + remedy);
        }
        return ContextFile.remembered(state, name)
                .filter(context -> context.get(ContextFile.Key.LOCAL).isPresent())
                .orElseThrow(() -> new IOException("the current context of ftq is " + name
                        + ", and a program follows only one that 'ftq local' has started; " + remedy));
    }

    private Optional<PemSource> source(String name) {
        return variable(name)
                .map(value -> PemSource.isText(value)
                        ? PemSource.text(name, value)
                        : PemSource.file(UserState.path(value, variables)));
    }

    private Optional<String> variable(String name) {
        return Optional.ofNullable(variables.get(name)).map(String::strip).filter(value -> !value.isEmpty());
    }
}
