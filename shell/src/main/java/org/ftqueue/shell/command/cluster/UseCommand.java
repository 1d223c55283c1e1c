package org.ftqueue.shell.command.cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.config.HomePath;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.ClusterPlace;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.Credentials;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.GroupView;
import org.ftqueue.shell.environment.KnownClusters.Known;
import org.ftqueue.shell.environment.StateDirectory;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Result;
import org.ftqueue.tls.Tls;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "use",
        description = {
            "Choose the current cluster for commands, or list the clusters that you have started or chosen.",
            "In a shell, the choice applies to that shell and to shells started later; other open shells keep",
            "their cluster. --connect, --dir and FTQ_CONNECT override an earlier choice.",
            "Plain output has four columns, separated by tabs: name, current, state, place."
        },
        footer = {
            "",
            "Examples:",
            "  ftq use                     list clusters, and mark the current one",
            "  ftq use five                choose by name",
            "  ftq use ../five             choose by directory",
            "  ftq use 10.0.0.11:7201      choose by the address of a node",
            "  ftq use 10.0.0.11:7201 --certificate ann.pem      the same with TLS; both are remembered",
            "  ftq use 10.0.0.11:7201 --authority ca.crt --access-key ann.key"
        })
public final class UseCommand extends ShellCommand {
    private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(10);
    private static final List<Column> COLUMNS = List.of(
            Column.everywhere("name"),
            Column.everywhere("current").rank(1),
            Column.everywhere("state").rank(1),
            Column.everywhere("place").rank(2));

    @Parameters(
            arity = "0..1",
            paramLabel = "CLUSTER",
            description = "The cluster's name in the list, its directory, or HOST:PORT of some of its nodes.")
    private String cluster;

    @Override
    protected ExitCode run(Invocation shell) throws InterruptedException {
        StateDirectory state = shell.environment().state();
        List<Known> known = state.clusters().all();
        if (cluster == null) {
            list(shell, known);
            return ExitCode.APPLIED;
        }
        Optional<Known> named =
                known.stream().filter(one -> one.name().equals(cluster)).findFirst();
        ClusterPlace place = named.map(Known::place).orElseGet(() -> place(shell, known));
        Credentials given = shell.options().credentials();
        // With another certificate or CA it may be another cluster, so what was remembered does not count.
        ClusterChoice.Source source =
                given.namesTrust() ? ClusterChoice.Source.CONNECT_OPTION : ClusterChoice.Source.CURRENT;
        ClusterChoice choice =
                ClusterChoice.of(source, place, "'" + cluster + "'").as(given, shell.environment());
        new ClusterSwitch(shell).chosen(place, choice.title(answeredName(choice)));
        if (place.directory().isEmpty()) {
            Credentials all = given.namesTrust() ? given : given.or(state.credentialsFor(place));
            Credentials kept = all.inCluster(all.clusterName().or(() -> provenName(shell, choice)));
            if (!kept.isEmpty()) {
                state.remember(place, kept);
            }
        }
        return ExitCode.APPLIED;
    }

    /** The name in the certificates of the nodes. An access key depends on it, so a slow handshake gets more time. */
    private static Optional<String> provenName(Invocation shell, ClusterChoice choice) {
        Optional<Tls> withKey =
                choice.nodes().get(0).tls().filter(tls -> tls.key().isPresent());
        if (withKey.isPresent() && withKey.get().clusterReached().isEmpty()) {
            ClusterView.of(choice, Collections.min(List.of(shell.deadline(), HANDSHAKE_TIMEOUT)));
        }
        return withKey.flatMap(Tls::clusterReached);
    }

    /** An address does not tell whose it is. */
    private static Optional<String> answeredName(ClusterChoice choice) {
        if (choice.title().isPresent()) {
            return choice.title();
        }
        return choice.isGroup()
                ? GroupView.of(choice, Invocation.NODE_PATIENCE).name()
                : ClusterView.of(choice, Invocation.NODE_PATIENCE).name();
    }

    private ClusterPlace place(Invocation shell, List<Known> known) {
        Path path = Invocation.checked(
                () -> HomePath.of(cluster, shell.environment().variables()));
        if (Files.isDirectory(path)) {
            return ClusterPlace.of(path);
        }
        try {
            return new ClusterPlace(NodeAddress.join(NodeAddress.parseList(cluster)));
        } catch (IllegalArgumentException notOne) {
            String names = known.stream().map(Known::name).collect(Collectors.joining(", "));
            throw Failure.usage("'" + cluster + "' is not a cluster that you have started, a directory or HOST:PORT; "
                    + (known.isEmpty() ? "'ftq local start' starts one" : "there are " + names));
        }
    }

    private void list(Invocation shell, List<Known> known) throws InterruptedException {
        Optional<ClusterChoice> current = new ClusterSwitch(shell).current();
        List<List<Cell>> rows = new ArrayList<>();
        boolean listed = false;
        for (SeenCluster seen : SeenCluster.look(known, shell.environment())) {
            boolean isCurrent = current.filter(seen::isReachedBy).isPresent();
            listed |= isCurrent;
            rows.add(Cell.row(
                    seen.known().name(),
                    isCurrent,
                    seen.state(),
                    seen.known().place().text()));
        }
        shell.print(Result.rows("clusters", COLUMNS, rows));
        if (!listed && shell.output().forPeople()) {
            shell.output()
                    .remark(current.map(elsewhere -> "commands go to " + NodeAddress.join(elsewhere.nodes()))
                            .orElse("no cluster is chosen"));
        }
    }
}
