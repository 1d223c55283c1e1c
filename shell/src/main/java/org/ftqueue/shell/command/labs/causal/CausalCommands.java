package org.ftqueue.shell.command.labs.causal;

import java.io.IOException;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.CommandGroup;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.invocation.Subcommands;
import org.ftqueue.shell.render.Format;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code ftq causal}: a store over data centres that shows an effect after its cause. */
@Command(
        name = "causal",
        description = {
            "Run a causally consistent store across three data centres.",
            "A write becomes visible in a data centre only after all writes that it depends on.",
            "Each link between data centres has its own delay, and can be cut."
        },
        footer = {
            "",
            "Examples:",
            "  ftq causal demo                               play the story of Alice and Bob",
            "  ftq causal local start --delay 1-3=5s         three processes on this machine",
            "  ftq causal client alice lost wait 2 found     Alice writes in data centre 1",
            "  ftq causal client bob                         an interactive client in data centre 2"
        })
@Subcommands({
    CausalDemo.class,
    LocalRunCommands.class,
    CausalClientCommand.class,
    CausalCommands.Status.class,
    CausalLink.class,
    CausalCheck.class,
    CausalDiagram.class,
    CausalStart.class
})
public final class CausalCommands extends CommandGroup {

    @Command(
            name = "status",
            description = {
                "Show each data centre's Lamport time, visible writes, stalled writes and links.",
                "Unreachable data centres are listed too. Exit code 4 if none answers.",
                "Plain output has five columns, separated by tabs: id, state, time, shown, stalled.",
                "Cut links are then named on standard error."
            },
            footer = {
                "",
                "Examples:",
                "  ftq causal status",
                "  ftq causal status --config conf/causal-3.yaml -o json",
                "  ftq watch 1 causal status"
            })
    static final class Status extends ReadingCommand {
        @Mixin
        private RunOption run;

        @Override
        protected ExitCode run(Invocation shell) throws IOException {
            RunView view = RunView.of(run.config(shell), shell.patience());
            shell.print(DataCentreTable.of(view));
            if (shell.output().format() == Format.PLAIN) {
                DataCentreTable.cutLinks(view).forEach(shell.output()::remark);
            }
            return view.answering().isEmpty() ? ExitCode.UNAVAILABLE : ExitCode.APPLIED;
        }
    }
}
