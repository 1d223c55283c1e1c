package org.ftqueue.shell.command.install;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Trait;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.ErrorLines;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ftq node install}. */
@Command(
        name = "install",
        description = {
            "Install a bundle of 'ftq init' on this machine, and start its node as a systemd service.",
            "Run it as root. With --dir DIR it needs no root, puts all files there, and prints the start command.",
            "Repeat it to renew the certificate; the data stays, and a node with data is not restarted.",
            "Plain output is the command that runs the node."
        },
        footer = {
            "",
            "Examples:",
            "  sudo ftq node install n1.bundle --backups /srv/backups",
            "  ssh b.example sudo ftq node install - < prod/n2.bundle",
            "  ftq node install n3.bundle --dir node"
        })
public final class NodeInstall extends ShellCommand implements Trait.OnThisMachine {
    @Parameters(paramLabel = "BUNDLE", description = "The bundle for this machine; - is standard input.")
    private Path file = Path.of("");

    @Option(
            names = "--backups",
            paramLabel = "DIR",
            description = "Back up the cluster into this directory every hour, and keep the newest 24.")
    private @Nullable Path backups;

    @Option(names = "--no-start", description = "Start nothing, so that you can restore a backup first.")
    private boolean noStart;

    @Override
    protected ExitCode run(Invocation shell) throws IOException, InterruptedException {
        Bundle bundle = read(shell);
        Consumer<String> remarks = new ErrorLines(shell.output().err())::remark;
        Optional<Path> directory = shell.options().directory().map(NodeInstall::absolute);
        Optional<Path> backupDirectory = Optional.ofNullable(backups).map(NodeInstall::absolute);
        Machine machine = directory.isPresent()
                ? new PlainDirectory(directory.get(), remarks)
                : SystemdMachine.of(shell.environment(), backupDirectory);
        Installer installer = new Installer(bundle, machine, Instant.now());
        NodeConfig node = installer.node();
        boolean changed = installer.changesConfiguration();
        Installer.Start start = installer.install();
        if (changed) {
            remarks.accept("The configuration has changed; the old one is " + installer.previousConfiguration()
                    + ". A running node uses new settings after its next restart. New members need no restart.");
        }
        if (backupDirectory.isPresent()) {
            machine.scheduleBackups(backupDirectory.get());
        }
        if (noStart) {
            remarks.accept("Nothing was started. Repeat this command without --no-start, for a restore after:");
            remarks.accept("  ftq backup restore FILE --config "
                    + ShellWord.of(machine.configuration().resolve(ClusterChoice.FILE)) + " --id " + node.id());
        } else {
            machine.start(node, start != Installer.Start.CONTINUES);
            remarks.accept(outlook(start, installer.config().name(), node));
        }
        return shell.print(Result.one(
                Field.notPlain("node", node.id().value()),
                Field.notPlain("cluster", installer.config().name()),
                Field.notPlain("data", installer.data()),
                Field.onlyData("start", start.name().toLowerCase(Locale.ROOT)),
                Field.everywhere(
                        "command",
                        directory
                                .map(path -> PlainDirectory.startCommand(path, node.id()))
                                .orElse("systemctl start ftq@" + node.id()))));
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }

    private Bundle read(Invocation shell) throws IOException {
        Failure.refuseDirectory(file);
        try (InputStream in = shell.dataInput(file)) {
            return Bundle.read(file.toString().equals("-") ? "standard input" : file.toString(), in);
        }
    }

    private static String clusterCommand(String change, NodeConfig node, String cluster) {
        return "'ftq cluster %s %s --context %s'"
                .formatted(change, ShellWord.of(node.binaryAddress()), ShellWord.of(cluster));
    }

    private static String outlook(Installer.Start start, String cluster, NodeConfig node) {
        String replace = clusterCommand("replace " + node.id(), node, cluster);
        return switch (start) {
            case FOUNDS ->
                "Cluster " + cluster + " starts when all its nodes run. If it exists already, " + node.id()
                        + " waits for " + replace + ".";
            case JOINS ->
                node.id() + " has no data, and founds no cluster. It waits for " + clusterCommand("add", node, cluster)
                        + ", or for " + clusterCommand("replace NODE", node, cluster)
                        + " if it takes the place of NODE. If another machine has had this bundle, repeat 'ftq init' and install the new one first.";
            case CONTINUES -> node.id() + " keeps its data, and uses the bundle's certificate without a restart.";
        };
    }
}
