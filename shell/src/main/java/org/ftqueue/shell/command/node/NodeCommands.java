package org.ftqueue.shell.command.node;

import java.io.IOException;
import java.nio.file.Path;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.env.IsolatedCallers;
import org.ftqueue.internal.env.LinkFaults;
import org.ftqueue.node.FtqNode;
import org.ftqueue.node.StartMode;
import org.ftqueue.shell.command.install.InstalledStart;
import org.ftqueue.shell.command.install.NodeInstall;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.AllowUserOption;
import org.ftqueue.shell.invocation.CommandGroup;
import org.ftqueue.shell.invocation.Foreground;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.SetOption;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.invocation.Subcommands;
import org.ftqueue.shell.local.IsolatedPrograms;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ftq node}: this process as a node. */
@Command(name = "node", description = "Install or run one node of a cluster, or update its stored member addresses.")
@Subcommands({NodeInstall.class, NodeCommands.Start.class, NodeReaddress.class})
public final class NodeCommands extends CommandGroup {

    @Command(
            name = "start",
            description = {
                "Run a node in the foreground.",
                "Its log goes to standard output; SIGTERM or Ctrl-C stops it.",
                "A node with an empty data directory contacts the other nodes first. With --bootstrap, it forms a",
                "new cluster once all nodes of the file run and are empty too. With --join, it waits to be added to",
                "their cluster, as a new node or to replace a node that lost its disk.",
                "A node that 'ftq node install' has set up needs neither option.",
                "--set overrides FTQ_… variables, which override the file; 'ftq config show' shows the result."
            },
            footer = {
                "",
                "Examples:",
                "  ftq node start --config conf/raft-3.yaml --id n1 --bootstrap",
                "  ftq node start --config conf/raft-3.yaml --id 2",
                "  ftq node start --config cluster.yaml --id n4 --join",
                "  ftq node start --config cluster.yaml --id n1 --set nodes.n1.bind=0.0.0.0 --insecure"
            })
    static final class Start extends ShellCommand {
        @Option(
                names = "--config",
                paramLabel = "FILE",
                required = true,
                description = "Configuration file of the cluster.")
        private Path file;

        @Option(
                names = "--id",
                paramLabel = "NODE",
                required = true,
                description = "Id of the node in that file, such as n1 or 1.")
        private String id;

        @ArgGroup
        private Empty empty;

        @Option(
                names = "--insecure",
                description =
                        "Without TLS (tls.certificate in the configuration), serve every caller, and allow listening beyond loopback.")
        private boolean insecure;

        @Mixin
        private AllowUserOption allowed;

        @Option(
                names = "--links",
                paramLabel = "FILE",
                hidden = true,
                description = "File with the link faults that 'ftq local' injects.")
        private Path links;

        @Mixin
        private SetOption overrides;

        @Override
        protected ExitCode run(Invocation shell) throws IOException, InterruptedException {
            NodeId nodeId = Invocation.checked(() -> NodeId.parse(id));
            ClusterConfig config = overrides.read(file, shell).config().allowing(allowed.users(insecure));
            NodeConfig self = SetOption.requireNode(config, nodeId, file);
            if (!config.isSecured()) {
                Foreground.requireLoopback(
                        insecure, self.id().value(), self.bind(), "certificates (start with 'ftq cert init')");
            }
            if (links != null) {
                LinkFaults.ofProcess().follow(links);
                IsolatedCallers.follow(IsolatedPrograms.beside(links), IsolatedPrograms::sockets);
            }
            StartMode startMode = empty == null ? StartMode.REFUSE : empty.join ? StartMode.JOIN : StartMode.BOOTSTRAP;
            FtqNode node = empty == null && InstalledStart.appliesTo(file)
                    ? InstalledStart.start(config, nodeId, shell.output()::remark)
                    : FtqNode.start(config, nodeId, startMode, shell.output()::remark);
            return Foreground.run(node::stop, node::awaitStopped);
        }

        private static final class Empty {
            @Option(names = "--bootstrap", description = "If the data directory is empty, form a new cluster.")
            private boolean bootstrap;

            @Option(names = "--join", description = "If the data directory is empty, wait to be added to the cluster.")
            private boolean join;
        }
    }
}
