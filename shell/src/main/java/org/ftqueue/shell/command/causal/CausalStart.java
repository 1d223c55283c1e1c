package org.ftqueue.shell.command.causal;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.config.CausalConfig;
import org.ftqueue.config.DataCentreConfig;
import org.ftqueue.lab.causal.node.DataCentreNode;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Foreground;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.SetOption;
import org.ftqueue.shell.invocation.ShellCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "start",
        description = {
            "Run a data centre in the foreground.",
            "Its log goes to standard output; SIGTERM or Ctrl-C stops it. They may be started in any order and at",
            "any time, and find each other. What it has written is kept in DIR/ID, and is there again after any",
            "crash. On a terminal it asks which data centre this is, if --dc does not say.",
            "--set wins over FTQ_… variables, they over the file; 'ftq config show' tells what comes of it."
        },
        footer = {
            "",
            "Examples:",
            "  ftq causal start --config conf/causal-3.yaml --dc 1",
            "  ftq causal start --config conf/causal-3.yaml --dc 3 --dir /var/lib/causal",
            "",
            "Without --dir, DIR is causal-NAME in the current directory, after the name of the run."
        })
final class CausalStart extends ShellCommand {
    @Option(names = "--config", paramLabel = "FILE", required = true, description = "The file of the run.")
    private Path file;

    @Option(
            names = "--dc",
            paramLabel = "DC",
            completionCandidates = DataCentreWords.class,
            description = "Which data centre this is: 1, 2, 3, …")
    private String id;

    @Option(
            names = "--insecure",
            description = "Listen beyond this machine, although there is no encryption and no authentication.")
    private boolean insecure;

    @Mixin
    private SetOption overrides;

    @Override
    protected ExitCode run(Invocation shell) throws IOException, InterruptedException {
        RunOption.refuseConnect(shell);
        CausalConfig config = overrides.readRun(file, shell).config();
        DataCentreConfig self = RunOption.dataCentre(config, id == null ? asked(config, shell) : id);
        Foreground.requireLoopback(
                insecure,
                "data centre " + self.id(),
                self.bind(),
                "encryption and authentication, which it does not have");
        Path directory = shell.options()
                .directory()
                .orElseGet(() -> Path.of("causal-" + config.name()))
                .resolve(Integer.toString(self.id()));
        DataCentreNode node = DataCentreNode.start(config, self.id(), directory, true);
        return Foreground.run(node::close, node::awaitStopped);
    }

    private static String asked(CausalConfig config, Invocation shell) throws IOException {
        List<String> ids = RunOption.ids(config);
        return Choice.ask("Which data centre is this?", ids, shell)
                .orElseThrow(() -> Failure.usage("which data centre is this? --dc " + String.join(", ", ids)));
    }
}
