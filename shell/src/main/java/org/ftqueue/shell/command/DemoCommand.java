package org.ftqueue.shell.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.ftqueue.shell.command.cluster.ClusterSwitch;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.GracefulShutdown;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.local.LocalCluster;
import org.ftqueue.shell.local.LocalDirectory;
import org.ftqueue.shell.local.NewCluster;
import org.ftqueue.shell.local.TemporaryDirectory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "demo",
        description = {
            "Show how a queue survives a leader crash and a network partition.",
            "Starts three nodes on this machine, kills one and isolates one. On a terminal, it then opens a",
            "shell for that cluster. The nodes stop when you exit."
        },
        footer = {
            "",
            "Examples:",
            "  ftq demo                    in a temporary directory, which is removed afterwards",
            "  ftq demo --dir /tmp/demo    keep the directory",
            "  ftq demo --exit             no shell afterwards"
        })
final class DemoCommand extends ShellCommand {
    private static final int NODES = 3;

    @Option(names = "--exit", description = "Exit after the demo instead of opening a shell.")
    private boolean exit;

    @Override
    protected ExitCode run(Invocation shell) throws IOException, InterruptedException {
        Optional<Path> kept = shell.options().directory();
        Optional<TemporaryDirectory> temporary = kept.isPresent()
                ? Optional.empty()
                : Optional.of(TemporaryDirectory.create(shell.temporaryDirectory(), "demo"));
        LocalDirectory directory =
                LocalDirectory.create(temporary.map(TemporaryDirectory::root).orElseGet(kept::get));
        LocalCluster cluster = LocalCluster.existsIn(directory)
                ? LocalCluster.open(directory)
                : new NewCluster("demo", NODES).writeTo(directory);
        ClusterSwitch current = new ClusterSwitch(shell);
        try (var shutdown = new GracefulShutdown(shell, () -> cleanUp(cluster, current, temporary))) {
            Invocation demo = shell.forDirectory(directory.root());
            ExitCode code = shutdown.run(() -> new DemoTour(demo.forPerson(), cluster).run());
            if (code == ExitCode.APPLIED
                    && !exit
                    && shell.environment().terminal().interactive()) {
                shell.output()
                        .tell("Your turn: this is the shell of that cluster. 'help' lists the commands, 'quit' leaves"
                                + " and stops the nodes.");
                CommandInput.prompt(demo);
            }
            shell.output()
                    .tell("Stopping the demo's nodes"
                            + (kept.isPresent() ? "; their data stays in " + directory.root() : "."));
            return code;
        }
    }

    private static void cleanUp(LocalCluster cluster, ClusterSwitch current, Optional<TemporaryDirectory> temporary)
            throws IOException, InterruptedException {
        if (temporary.isPresent()) {
            current.stopped(cluster.root(), true);
            temporary.get().remove(false);
        } else {
            cluster.stop();
            current.stopped(cluster.root(), false);
        }
    }
}
