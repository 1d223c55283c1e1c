package org.ftqueue.shell.command.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Identity;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.node.backup.OpenBackup;
import org.ftqueue.offline.ClusterSeed;
import org.ftqueue.offline.Restore;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.SetOption;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import org.ftqueue.shell.restore.PauseOption;
import org.ftqueue.shell.restore.RestoreNotes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "restore",
        description = {
            "Restore a backup into the data directory of one node of a new cluster.",
            "Run it for every node of the configuration, with the same file and options. Start them without",
            "--bootstrap. On one machine, 'ftq local start --dir NEW --from FILE' does all of it.",
            "All queues start paused, since finished jobs run again; it prints the command that resumes them.",
            "Plain output is the data directory."
        },
        footer = {
            "",
            "Examples:",
            "  ftq backup restore monday.ftqb --config cluster.yaml --id n1",
            "  ftq node start --config cluster.yaml --id n1"
        })
final class BackupRestore extends ShellCommand {
    @Parameters(paramLabel = "FILE", description = "The backup file.")
    private Path file;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            required = true,
            description = "Configuration file of the new cluster.")
    private Path configuration;

    @Option(
            names = "--id",
            paramLabel = "NODE",
            required = true,
            description = "Id of the node in that file, such as n1 or 1.")
    private String id;

    @Mixin
    private PauseOption pause;

    @Option(
            names = "--admin",
            paramLabel = "CLIENT",
            description = "Make this client an admin of the new cluster, and turn access control on. Needs TLS.")
    private String admin;

    @Option(names = "--insecure", description = "Restore a backup without access control into a cluster with TLS.")
    private boolean insecure;

    /** Has no effect: each restore gives out other numbers by itself. */
    @Option(names = "--attempt", paramLabel = "N", hidden = true)
    private long attempt;

    @Mixin
    private SetOption overrides;

    /**
     * Once the cluster has had a leader, a node that begins again has forgotten what it voted and acknowledged. Whether it
     * is the first time for this one cannot be seen from here.
     */
    private static void requireNotBegun(ClusterSeed cluster, ClusterConfig config) {
        ClusterView view = ClusterView.of(
                ClusterChoice.ofConfig(ClusterChoice.Source.DIR_OPTION, config), Invocation.NODE_PATIENCE);
        view.answering().stream()
                .filter(status -> status.clusterId().equals(Optional.of(cluster.clusterId())))
                .filter(status -> status.appliedIndex() > cluster.index())
                .findFirst()
                .ifPresent(status -> {
                    throw Failure.configuration("the cluster restored from this backup is already running ("
                            + status.id() + " answers), so this node cannot be restored again; replace it with"
                            + " 'ftq cluster replace'");
                });
    }

    private void requireAdmin(ClusterConfig config) {
        if (!Identity.isName(admin)) {
            throw Failure.usage("--admin takes the name of a client, as in its certificate");
        }
        if (!config.isSecured()) {
            throw Failure.configuration(
                    "access control needs TLS; set tls.certificate in " + configuration + ", with tls.mode required");
        }
    }

    @Override
    protected ExitCode run(Invocation shell) throws IOException {
        boolean paused = pause.pauses();
        Failure.refuseDirectory(file);
        NodeId node = Invocation.checked(() -> NodeId.parse(id));
        ClusterConfig config = overrides.read(configuration, shell).config();
        SetOption.requireNode(config, node, configuration);
        if (admin != null) {
            requireAdmin(config);
        }
        ClusterSeed cluster;
        Optional<Instant> date;
        try (OpenBackup backup = OpenBackup.of(file)) {
            if (!backup.state().isAccessControlled() && config.tls().isPresent() && admin == null && !insecure) {
                throw Failure.configuration("access control is off in " + file + ", so every client with a certificate"
                        + " could do everything; on every node, add '--admin admin' to turn it on with that client as"
                        + " its admin, or add --insecure to leave it off");
            }
            if (backup.state().isAccessControlled() && !config.isSecured()) {
                shell.output()
                        .remark("ftq: warning: access control is on in " + file
                                + ", so no client can use these nodes without TLS; before you start them, set tls.certificate in "
                                + configuration + ", with tls.mode required");
            }
            date = RestoreNotes.date(backup.state());
            List<String> notes = RestoreNotes.of(backup.state(), Instant.now());
            List<String> steps = RestoreNotes.steps(backup.state(), paused);
            cluster = Restore.of(backup, config, new Restore.Changes(paused, Optional.ofNullable(admin)));
            requireNotBegun(cluster, config);
            cluster.writeTo(config.dataOf(node), node);
            if (!shell.output().format().isData()) {
                notes.forEach(shell.output()::remark);
            }
            steps.forEach(shell.output()::remark);
        }
        return shell.print(Result.one(
                Field.everywhere("directory", config.dataOf(node)),
                Field.notPlain("node", node.value()),
                Field.notPlain("cluster", config.name()),
                Field.onlyData("clusterId", cluster.clusterId()),
                Field.notPlain("index", cluster.index()),
                Field.onlyData("createdAt", date),
                Field.onlyData("paused", paused)));
    }
}
