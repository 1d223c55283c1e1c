package org.ftqueue.shell.command.local;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueCommand.ChangeClaims;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.config.AllowedUsers;
import org.ftqueue.env.LocalUsers;
import org.ftqueue.internal.cluster.Endpoints;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.internal.env.UserSecret;
import org.ftqueue.internal.worker.RelayAccess;
import org.ftqueue.node.backup.OpenBackup;
import org.ftqueue.offline.Restore;
import org.ftqueue.report.RaftTransport;
import org.ftqueue.shell.command.cert.LocalCertificates;
import org.ftqueue.shell.command.cluster.ClusterSwitch;
import org.ftqueue.shell.command.cluster.NodeTable;
import org.ftqueue.shell.command.cluster.StatusRemarks;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.TargetKind;
import org.ftqueue.shell.environment.Trait;
import org.ftqueue.shell.invocation.AllowUserOption;
import org.ftqueue.shell.invocation.Fault;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.SetOption;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.local.LocalCluster;
import org.ftqueue.shell.local.LocalDirectory;
import org.ftqueue.shell.local.LocalLinks;
import org.ftqueue.shell.local.LocalSettings;
import org.ftqueue.shell.local.NewCluster;
import org.ftqueue.shell.restore.PauseOption;
import org.ftqueue.shell.restore.RestoreNotes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "start",
        description = {
            "Start a cluster as processes on this machine, or restart its dead nodes.",
            "Returns when a leader serves and the nodes have caught up. The cluster becomes the current one:",
            "later commands use it by default, except in other shells that are already open.",
            "Without --dir, it reuses the cluster in your state directory.",
            "--transport, --allow-user and --set are saved in DIR/cluster.yaml; stop the nodes to change them.",
            "Local nodes take no settings from environment variables.",
            "Prints the addresses of the web console and of the SQS endpoint on standard error."
        },
        footer = {
            "",
            "Examples:",
            "  ftq local start",
            "  ftq local start --nodes 5 --dir /tmp/five",
            "  ftq -e 'local start --temporary; local kill leader; cluster status'",
            "  ftq local start --transport grpc --set raft.snapshotEveryEntries=1000",
            "  ftq local start --tls --dir /tmp/secured",
            "  ftq local start --dir /tmp/restored --from monday.ftqb"
        })
final class LocalStart extends ShellCommand implements Trait.StartsTemporary {
    private static final int DEFAULT_NODES = 3;
    private static final int MAX_NODES = 9;

    @Option(names = "--nodes", paramLabel = "N", description = "Number of nodes in a new cluster, 1 to 9 (default: 3).")
    private Integer nodes;

    @Option(
            names = "--from",
            paramLabel = "FILE",
            description = "Restore this backup into a new, paused cluster; with --dir it does not become the"
                    + " current one. If it has access control, this implies --tls.")
    private Path backup;

    @Mixin
    private PauseOption pause;

    @Option(
            names = "--tls",
            description = "Enable TLS, and access control in a new cluster. Its admin is --certificate "
                    + "DIR/certs/admin.pem.")
    private boolean tls;

    @Option(
            names = "--transport",
            paramLabel = "frames|grpc",
            description = "Transport between the nodes: FTQueue's own frames, or Ratis' gRPC (default: frames).")
    private String transport;

    @Mixin
    private SetOption set;

    @Mixin
    private AllowUserOption allowed;

    @Mixin
    private TemporaryOption temporary;

    @Override
    protected ExitCode run(Invocation shell) throws IOException, InterruptedException {
        Path path = temporary.directory(
                shell, TargetKind.CLUSTER, shell.environment().state().defaultCluster());
        LocalCluster cluster = openOrCreate(path, shell);
        if (tls && !cluster.hasTls()) {
            cluster = cluster.withTls();
        }
        cluster = cluster.with(settings(flag -> true));
        cluster.requireOneCluster();
        LocalCertificates.complete(cluster);
        Map<NodeId, Process> started = cluster.startDead(cluster.ids(), shell.environment());
        shell.state().repaired(Fault.Kind.DOWN, cluster.names(started.keySet()));
        // One that is cut off follows nobody, however long it is waited for.
        Map<NodeId, Process> awaited = new LinkedHashMap<>(started);
        awaited.keySet().removeAll(LocalLinks.in(cluster.directory()).isolated());
        ClusterView view = cluster.awaitLeader(awaited);
        if (started.isEmpty() && shell.output().forPeople()) {
            shell.output().remark("it is running already");
        }
        shell.print(NodeTable.of(cluster, view));
        view.answering().stream()
                .filter(LocalCluster::isStarting)
                .forEach(node -> shell.output()
                        .remark(node.id() + " is still catching up, so its counts of queues and items are incomplete"));
        StatusRemarks.transport(view, shell);
        StandingFaults.remark(cluster, shell);
        if (!cluster.hasTls() && !shell.output().format().isData() && !LocalUsers.namesOwners()) {
            shell.output()
                    .remark("secret: " + UserSecret.file()
                            + " (on this system, curl, nc and SDKs send it in place of an access key)");
        }
        // The default directory holds the usual cluster, wherever its state came from.
        if (backup == null || path.equals(shell.environment().state().defaultCluster())) {
            new ClusterSwitch(shell).started(cluster.root());
        } else {
            new ClusterSwitch(shell).restored(cluster.root());
        }
        if (temporary.isGiven()) {
            declareTemporary(shell);
        }
        if (!shell.output().format().isData()) {
            console(cluster, view).ifPresent(shell.output()::remark);
            view.leader()
                    .flatMap(leader -> view.sqsAddress(leader.id()))
                    .map((cluster.hasTls() ? "sqs: https://" : "sqs: http://")::concat)
                    .ifPresent(shell.output()::remark);
        }
        return ExitCode.APPLIED;
    }

    /** A database that a test has used then needs no adoption. */
    private static void declareTemporary(Invocation shell) {
        try (FtqClient client =
                FtqClient.connect(ClientOptions.of(shell.cluster().nodes()).withDeadline(shell.deadline()))) {
            RelayAccess.statesOf(client).execute(new ChangeClaims(ChangeClaims.Change.BECOME_TEMPORARY));
        }
    }

    private boolean hasTls() {
        return tls || set.flags().stream().anyMatch(flag -> flag.startsWith("tls.certificate="));
    }

    private LocalSettings settings(Predicate<String> wanted) {
        List<String> flags = new ArrayList<>(set.flags());
        if (transport != null) {
            boolean grpc = transport.equalsIgnoreCase(RaftTransport.GRPC.name());
            if (!grpc && !transport.equalsIgnoreCase(RaftTransport.FRAMES.name())) {
                throw Failure.usage("--transport is frames or grpc, not '" + transport + "'");
            }
            flags.add("raft.throughGrpc=" + grpc);
        }
        AllowedUsers users = allowed.users(false);
        if (!users.names().isEmpty()) {
            flags.add("allowUsers=" + users);
        }
        return new LocalSettings(flags.stream().filter(wanted).toList());
    }

    /** Without the token, since this output often ends in a log. */
    private static Optional<String> console(LocalCluster cluster, ClusterView view) {
        return view.members().stream()
                .filter(member -> member.id().equals(view.leader().map(NodeStatus::id)))
                .flatMap(member -> member.endpoints().flatMap(Endpoints::http).stream())
                .findFirst()
                .map(address -> "console: " + (cluster.hasTls() ? "https://" : "http://") + address
                        + "/ ('ftq console' prints addresses that also show jobs)");
    }

    private LocalCluster openOrCreate(Path path, Invocation shell) throws IOException {
        if (nodes != null && (nodes < 1 || nodes > MAX_NODES)) {
            throw Failure.usage("a local cluster has 1 to " + MAX_NODES + " nodes, not " + nodes);
        }
        if (backup == null) {
            if (pause.choice().isPresent()) {
                throw Failure.usage(
                        (pause.pauses() ? "--paused" : "--no-paused") + " is for a restore; add --from FILE");
            }
            return openOrCreate(path, Optional.empty(), shell);
        }
        // Before anything is made for it.
        Failure.refuseDirectory(backup);
        try (OpenBackup state = OpenBackup.of(backup)) {
            List<String> notes = new ArrayList<>(RestoreNotes.of(state.state(), Instant.now()));
            List<String> steps = RestoreNotes.steps(state.state(), pause.pauses());
            if (state.state().isAccessControlled()) {
                tls = true;
                notes.add("access control is on, so this cluster has TLS; your client '" + ClusterChoice.USER
                        + "' is admin in it");
            } else if (hasTls()) {
                notes.add("this cluster has TLS, so access control is turned on; your client '" + ClusterChoice.USER
                        + "' is admin in it");
            }
            LocalCluster cluster = openOrCreate(path, Optional.of(state), shell);
            if (!shell.output().format().isData()) {
                notes.forEach(shell.output()::remark);
            }
            steps.forEach(shell.output()::remark);
            return cluster;
        }
    }

    private LocalCluster openOrCreate(Path path, Optional<OpenBackup> state, Invocation shell) throws IOException {
        LocalDirectory directory = LocalDirectory.create(path);
        if (!LocalCluster.existsIn(directory)) {
            // The keys of TLS follow when --tls has named the certificates.
            LocalSettings first = settings(flag -> !tls || !flag.startsWith("tls."));
            NewCluster cluster = new NewCluster(
                    TemporaryOption.name(shell, directory.root()), nodes == null ? DEFAULT_NODES : nodes, first);
            return state.isPresent()
                    ? cluster.writeTo(
                            directory,
                            state.get(),
                            new Restore.Changes(
                                    pause.pauses(), hasTls() ? Optional.of(ClusterChoice.USER) : Optional.empty()))
                    : cluster.writeTo(directory);
        }
        if (state.isPresent()) {
            throw Failure.configuration(
                    "there is a cluster in " + directory.root() + "; --from begins a new one, in another --dir");
        }
        LocalCluster cluster = LocalCluster.open(directory);
        if (nodes != null && nodes != cluster.ids().size()) {
            throw Failure.configuration("the cluster in " + directory.root() + " has "
                    + cluster.ids().size() + " nodes, not " + nodes + "; another --dir makes another cluster");
        }
        return cluster;
    }
}
