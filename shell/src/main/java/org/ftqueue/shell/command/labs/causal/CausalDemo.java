package org.ftqueue.shell.command.labs.causal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ftqueue.lab.causal.config.LinkConfig;
import org.ftqueue.lab.causal.config.LinkDelay;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.GracefulShutdown;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.local.TemporaryDirectory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "demo",
        description = {
            "Show how a reply stays hidden until the message that it answers has arrived.",
            "Starts three data centres on this machine, with a slow link from 1 to 3. Alice and Bob write, and",
            "the demo shows when each data centre sees each write. It then checks the run, draws it, and stops",
            "all its processes."
        },
        footer = {
            "",
            "Examples:",
            "  ftq causal demo                     in a temporary directory, which is removed afterwards",
            "  ftq causal demo --keep              keep it, for 'causal check' and 'causal diagram'",
            "  ftq causal demo --dir /tmp/ring     use this empty directory, and keep it"
        })
final class CausalDemo extends ShellCommand {
    private static final int DATA_CENTRES = 3;
    private static final LinkConfig SLOW = new LinkConfig(1, 3, LinkDelay.parse("5s"));

    @Option(names = "--keep", description = "Keep the temporary directory.")
    private boolean keep;

    @Override
    protected ExitCode run(Invocation shell) throws IOException, InterruptedException {
        RunOption.refuseConnect(shell);
        Optional<Path> chosen = shell.options().directory();
        if (chosen.isEmpty() && !keep) {
            TemporaryDirectory temporary = TemporaryDirectory.create(shell.temporaryDirectory(), "demo");
            return show(newRun(temporary.root()), false, () -> temporary.remove(false), shell);
        }
        Path root = LocalRun.created(chosen.isPresent() ? chosen.get() : Files.createTempDirectory("ftqueue-demo-"));
        requireEmpty(root);
        LocalRun run = newRun(root);
        return show(run, true, run::stop, shell);
    }

    private static LocalRun newRun(Path root) throws IOException {
        return new NewRun("demo", DATA_CENTRES, List.of(SLOW)).writeTo(root);
    }

    private static ExitCode show(LocalRun run, boolean kept, GracefulShutdown.CleanUp cleanUp, Invocation shell)
            throws IOException, InterruptedException {
        try (var shutdown = new GracefulShutdown(shell, cleanUp)) {
            return shutdown.run(new CausalDemoTour(shell, run, kept)::show);
        }
    }

    private static void requireEmpty(Path root) throws IOException {
        try (Stream<Path> entries = Files.list(root)) {
            if (entries.findAny().isPresent()) {
                throw Failure.configuration(root + " is not empty; the demo needs a directory of its own");
            }
        }
    }
}
