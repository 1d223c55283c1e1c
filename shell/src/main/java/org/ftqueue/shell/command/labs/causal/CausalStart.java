package org.ftqueue.shell.command.labs.causal;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.lab.causal.config.CausalConfig;
import org.ftqueue.lab.causal.config.CausalConfigFile;
import org.ftqueue.lab.causal.config.DataCentreConfig;
import org.ftqueue.lab.causal.node.DataCentreNode;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.TargetKind;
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
            "Its log goes to standard output; SIGTERM or Ctrl-C stops it. Data centres may start in any order",
            "and at any time, and connect to each other. Writes are stored in DIR/ID and survive crashes.",
            "On a terminal, ftq prompts for the id if --dc is missing.",
            "--set overrides FTQ_… variables, which override the file; 'ftq config show' shows the result."
        },
        footer = {
            "",
            "Examples:",
            "  ftq causal start --config conf/causal-3.yaml --dc 1",
            "  ftq causal start --config conf/causal-3.yaml --dc 3 --dir /var/lib/causal",
            "",
            "Without --dir, DIR is causal-NAME in the current directory, where NAME is the name of the run."
        })
final class CausalStart extends ShellCommand {
    @Option(names = "--config", paramLabel = "FILE", required = true, description = "Configuration file of the run.")
    private Path file;

    @Option(
            names = "--dc",
            paramLabel = "DC",
            completionCandidates = DataCentreWords.class,
            description = "Id of this data centre: 1, 2, 3, …")
    private String id;

    @Option(
            names = "--insecure",
            description = "Allow listening on non-loopback addresses, without encryption or authentication.")
    private boolean insecure;

    @Mixin
    private SetOption overrides;

    @Override
    protected ExitCode run(Invocation shell) throws IOException, InterruptedException {
        RunOption.refuseConnect(shell);
        CausalConfig config = CausalConfigFile.read(file, overrides.forFile(TargetKind.RUN, file, shell))
                .config();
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
