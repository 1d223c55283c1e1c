package org.ftqueue.shell.command.app;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.TargetKind;
import org.ftqueue.shell.environment.Trait;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.local.IsolatedPrograms;
import org.ftqueue.shell.local.LocalDirectory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code app start}: a program in the background. */
@Command(
        name = "start",
        description = {
            "Start a program in the background, with this shell's local cluster in its environment.",
            "FTQ_CONNECT leads ftq and the client libraries there, FTQ_API the JSON API, and AWS_ENDPOINT_URL",
            "the SQS clients.",
            ProgramCommand.PATHS,
            "The program and its children are killed when the script or prompt ends. If it exits by itself",
            "with an error, the script fails."
        },
        footer = {
            "",
            "Examples:",
            "  app start worker -- python3 ./worker.py",
            "  app start mailer -- ftq work mails -- ./send.sh",
            "  app start shop -- env DATABASE=shop.db java -jar ./target/shop.jar"
        })
final class AppStart extends ProgramCommand implements Trait.TakesProgramName {
    @Parameters(index = "0", paramLabel = "NAME", description = "A name for the later commands, such as worker.")
    private String name = "";

    @Parameters(
            index = "1..*",
            arity = "0..*",
            paramLabel = "-- PROGRAM",
            description = "The program and its arguments.")
    private List<String> words = new ArrayList<>();

    @Override
    List<String> words() {
        return words;
    }

    @Override
    String example() {
        return "app start worker -- python3 ./worker.py";
    }

    @Override
    public Optional<String> likelyMistake(List<String> examined) {
        if (words.isEmpty() || !examined.contains(name)) {
            return Optional.of("app start needs a name, then -- and a program; for example: " + example());
        }
        // Reports show programs beside nodes.
        if (!name.matches("[A-Za-z][A-Za-z0-9_.-]{0,63}") || name.matches("n[0-9]+")) {
            return Optional.of("'" + name + "' cannot name a program; use a letter and then up to 63 letters, digits,"
                    + " '_', '.' or '-', and no id of a node");
        }
        return super.likelyMistake(examined);
    }

    @Override
    protected ExitCode run(Invocation shell) throws IOException, InterruptedException {
        if (shell.outer().isEmpty()) {
            throw Failure.usage("a program ends with its script or prompt, so 'app start' works only there:"
                    + " ftq -e 'local start --temporary; " + example() + "; …'");
        }
        Path cluster = shell.clusterDirectory()
                .filter(directory -> Files.exists(directory.resolve(ClusterChoice.FOUNDED_FILE)))
                .filter(directory -> !TargetKind.RUN.isIn(directory))
                .orElseThrow(() -> Failure.usage("'app' works only on a cluster or group that 'ftq local' runs;"
                        + " begin with 'local start --temporary'"));
        IsolatedPrograms isolation = new IsolatedPrograms(LocalDirectory.at(cluster));
        return AppCommands.done(name, shell.state().programs().start(name, launch(shell), isolation), "started", shell);
    }
}
