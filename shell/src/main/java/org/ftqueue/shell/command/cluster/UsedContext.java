package org.ftqueue.shell.command.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.config.HomePath;
import org.ftqueue.internal.discovery.ContextFile;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.Credentials;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.KnownContexts;
import org.ftqueue.shell.environment.LearnedMembers;
import org.ftqueue.shell.invocation.GlobalOptions;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.targets.TargetView;
import org.ftqueue.tls.Tls;

/** Turns the argument of {@code ftq use} into a remembered context. A silent cluster is remembered too. Blocks. */
final class UsedContext {
    /** The name and the members depend on the first answer, and a new process is slow at its first handshake. */
    private static final Duration FIRST_ANSWER = Duration.ofSeconds(10);

    private final Invocation shell;
    private final KnownContexts contexts;
    private final Optional<String> name;

    /** The options of this line. Those that it inherits from its shell are about that shell's cluster. */
    private final Credentials given;

    /** @param name the value of {@code --as} */
    UsedContext(Invocation shell, Optional<String> name) {
        name.ifPresent(KnownContexts::requireValid);
        Credentials all = shell.options().credentials();
        this.shell = shell;
        this.contexts = shell.environment().state().contexts();
        this.name = name;
        this.given = shell.outer().map(GlobalOptions::credentials).equals(Optional.of(all)) ? Credentials.NONE : all;
    }

    /** Returns the name of the context for a name, a directory, a context file or addresses. */
    String remember(String argument) {
        if (contexts.names().contains(argument)) {
            return ofName(argument);
        }
        Path path = Invocation.checked(
                () -> HomePath.of(argument, shell.environment().variables()));
        if (Files.isDirectory(path)) {
            ClusterChoice choice = ClusterChoice.ofDirectory(KnownContexts.canonical(path), "'" + argument + "'");
            return renamed(contexts.add(path, choice.title(Optional.empty())));
        }
        return Files.exists(path) ? ofFile(path) : ofAddresses(addresses(argument));
    }

    private String renamed(String known) {
        return name.map(other -> contexts.rename(known, other)).orElse(known);
    }

    private String ofName(String known) {
        ContextFile old = contexts.read(known);
        if (old.directory().isEmpty()) {
            contexts.update(old, asked(withCredentials(old, given)).context());
        }
        return renamed(known);
    }

    private String ofFile(Path file) {
        try {
            ContextFile context = ContextFile.read(file);
            return keep(asked(withCredentials(context, given)));
        } catch (IOException e) {
            throw Failure.configuration(String.valueOf(e.getMessage()));
        }
    }

    private List<NodeAddress> addresses(String argument) {
        try {
            return NodeAddress.parseList(argument);
        } catch (IllegalArgumentException notOne) {
            throw Failure.usage("'" + argument + "' is not a remembered context, a file, a directory or HOST:PORT; "
                    + contexts.choices());
        }
    }

    private String ofAddresses(List<NodeAddress> addresses) {
        if (!given.namesTrust()) {
            // The latest first.
            for (String known : contexts.before("")) {
                Optional<ContextFile> same = contexts.remote(known).filter(old -> leadsTo(addresses, old));
                if (same.isPresent()) {
                    return name.isPresent() ? keep(asked(withCredentials(same.get(), given))) : ofName(known);
                }
            }
        }
        Credentials credentials = shell.options().credentials();
        if (!credentials.namesTrust()) {
            credentials = credentials.or(Credentials.inVariables(shell.environment()));
        }
        return keep(asked(withCredentials(ContextFile.of(addresses), credentials)));
    }

    /** Behind a tunnel, an address of the context may lead to another cluster today, so the node there decides. */
    private boolean leadsTo(List<NodeAddress> addresses, ContextFile known) {
        boolean wereGiven = known.addresses(ContextFile.Key.ADDRESSES).containsAll(addresses);
        if (!wereGiven && !known.addresses(ContextFile.Key.REACHABLE).containsAll(addresses)) {
            return false;
        }
        ContextFile only = known.with(ContextFile.Key.ADDRESSES, NodeAddress.join(addresses))
                .with(ContextFile.Key.REACHABLE, "")
                .with(ContextFile.Key.CLUSTER_ID, "");
        ClusterChoice choice = ClusterChoice.of(ClusterChoice.Source.CURRENT, only);
        if (!choice.hasIdentities()) {
            return true;
        }
        ClusterView view = view(choice);
        Optional<String> id = view.clusterId().map(UUID::toString);
        if (id.isEmpty() || !wereGiven) {
            return wereGiven || (id.isPresent() && id.equals(known.get(ContextFile.Key.CLUSTER_ID)));
        }
        // A restored cluster has a new id.
        return known.get(ContextFile.Key.CLUSTER).isEmpty()
                || known.get(ContextFile.Key.CLUSTER).equals(view.name());
    }

    private static ContextFile withCredentials(ContextFile context, Credentials credentials) {
        if (context.holdsIdentity() && !credentials.isEmpty()) {
            throw Failure.usage("this context holds its own identity; for another one, give the addresses: 'ftq use "
                    + ShellWord.of(context.addresses().get(0)) + " --certificate FILE --as NAME'");
        }
        return Invocation.checked(() -> credentials.namedIn(context));
    }

    /** A context with what its cluster has told, and the name that it should get. */
    private record Asked(ContextFile context, String wish) {}

    private Asked asked(ContextFile context) {
        ClusterChoice choice = ClusterChoice.of(ClusterChoice.Source.CURRENT, context);
        if (!choice.hasIdentities()) {
            return new Asked(
                    context,
                    choice.title(TargetView.of(choice, Invocation.NODE_PATIENCE).name()));
        }
        ClusterView view = view(choice);
        // An access key is shown only to the cluster of this name from now on.
        Optional<String> answered =
                choice.nodes().get(0).tls().flatMap(Tls::clusterReached).or(view::name);
        ContextFile named = context.with(
                ContextFile.Key.CLUSTER,
                context.get(ContextFile.Key.CLUSTER).or(() -> answered).orElse(""));
        return new Asked(
                LearnedMembers.of(view).map(members -> members.addedTo(named)).orElse(named), choice.title(answered));
    }

    private ClusterView view(ClusterChoice choice) {
        ClusterView quick = ClusterView.of(choice, shell.patience());
        boolean isNew = choice.context()
                .flatMap(own -> own.get(ContextFile.Key.CLUSTER_ID))
                .isEmpty();
        return isNew && quick.answering().isEmpty()
                ? ClusterView.of(choice, Collections.min(List.of(shell.deadline(), FIRST_ANSWER)))
                : quick;
    }

    private String keep(Asked asked) {
        return name.map(own -> contexts.put(own, asked.context()))
                .orElseGet(() -> contexts.add(asked.context(), asked.wish()));
    }
}
