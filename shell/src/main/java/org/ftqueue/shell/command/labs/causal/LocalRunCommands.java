package org.ftqueue.shell.command.labs.causal;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.shell.command.local.LocalTree;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Subcommands;
import org.ftqueue.shell.targets.Target;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code ftq causal local}: data centres that are processes of this machine, and what can happen to them. */
@Command(
        name = "local",
        description = "Run data centres on this machine, as processes that you can pause and kill.",
        footer = {
            "",
            "All these commands accept --dir. By default, 'start' uses the run in your state directory, and the",
            "other commands use the run that was started last."
        })
@Subcommands({
    CausalLocalStart.class,
    LocalTree.Status.class,
    LocalTree.Kill.class,
    LocalTree.Pause.class,
    LocalTree.Resume.class,
    LocalTree.Restart.class,
    LocalTree.Logs.class,
    LocalTree.Stop.class
})
final class LocalRunCommands extends LocalTree {
    @SuppressWarnings("NullAway.Init") // Picocli sets the field.
    static final class IdArgument implements MemberArgument {
        @Parameters(
                paramLabel = "DC",
                completionCandidates = DataCentreWords.class,
                description = "Id of the data centre: 1, 2, 3, …, or 'last'.")
        private String id;

        @Override
        public String word() {
            return id;
        }
    }

    @Override
    protected Target<?> target(Invocation shell) throws IOException {
        return RunOption.local(shell);
    }

    @Override
    protected MemberArgument memberArgument() {
        return new IdArgument();
    }

    /** Does nothing, because a run is never the current cluster. */
    @Override
    protected void afterStop(Path directory, Invocation shell) {}

    @Override
    protected List<Help> help() {
        return List.of(
                Help.of(
                                "status",
                                "Show the data centres and their processes: running, paused or dead.",
                                "Plain output has six columns, separated by tabs: id, state, time, shown, stalled, process.")
                        .examples("ftq causal local status", "ftq causal local status -o json"),
                Help.of(
                                "kill",
                                "Kill a data centre's process, as a crash would (SIGKILL).",
                                "Its clients cannot read or write until it restarts. No acknowledged write is lost.")
                        .examples("ftq causal local kill 2"),
                Help.of("pause", "Pause a data centre's process (SIGSTOP). Messages to it wait until it resumes.")
                        .examples("ftq causal local pause 3"),
                Help.of("resume", "Resume a paused data centre (SIGCONT).").examples("ftq causal local resume 3"),
                Help.of(
                                "restart",
                                "Restart a data centre, whether it is running or dead. Returns when its links are up.")
                        .examples("ftq causal local restart 2"),
                Help.of("logs", "Show the end of a data centre's log.")
                        .examples("ftq causal local logs 3", "ftq causal local logs 3 -n 200"),
                Help.of("stop", "Stop all data centres, and print those that were running. Their data is kept.")
                        .examples("ftq causal local stop"));
    }
}
