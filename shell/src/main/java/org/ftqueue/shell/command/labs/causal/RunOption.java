package org.ftqueue.shell.command.labs.causal;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.lab.causal.config.CausalConfig;
import org.ftqueue.lab.causal.config.CausalConfigFile;
import org.ftqueue.lab.causal.config.DataCentreConfig;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.TargetKind;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.SetOption;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Which run of data centres: {@code --config}, or else {@code --dir}, or else the one that was started last. */
final class RunOption {
    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "Configuration file of a run that was not started by 'ftq causal local start'.")
    private Path file;

    @Mixin
    private SetOption overrides;

    CausalConfig config(Invocation shell) throws IOException {
        refuseConnect(shell);
        if (file != null) {
            return CausalConfigFile.read(file, overrides.forFile(TargetKind.RUN, file, shell))
                    .config();
        }
        if (overrides.isGiven()) {
            throw Failure.usage("--set goes with --config");
        }
        return local(shell).config();
    }

    /** {@code --dir}, or else the current run, or else the one in the state directory. */
    static LocalRun local(Invocation shell) throws IOException {
        refuseConnect(shell);
        Path path = shell.options()
                .directory()
                .or(() -> shell.environment().state().currentRun())
                .orElseGet(() -> shell.environment()
                        .state()
                        .unlessTest(shell.environment().state().defaultRun()));
        return LocalRun.open(LocalRun.resolved(path));
    }

    static void refuseConnect(Invocation shell) {
        if (shell.options().connect().isPresent() || shell.options().context().isPresent()) {
            throw Failure.usage((shell.options().connect().isPresent() ? "--connect" : "--context")
                    + " is for queues and chat; data centres are named by --config FILE, or by --dir"
                    + " DIR of 'ftq causal local start'");
        }
    }

    /** The words that name data centres. */
    static List<String> ids(CausalConfig config) {
        return config.dataCentres().stream()
                .map(dataCentre -> Integer.toString(dataCentre.id()))
                .toList();
    }

    /** The data centre that this word names. */
    static DataCentreConfig dataCentre(CausalConfig config, String word) {
        try {
            return config.dataCentre(Integer.parseInt(word));
        } catch (NumberFormatException notOne) {
            throw Failure.usage("'" + word + "' is not a data centre; there are 1 to "
                    + config.dataCentres().size());
        } catch (IllegalArgumentException unknown) {
            throw Failure.usage(unknown.getMessage());
        }
    }
}
