package org.ftqueue.shell.command.labs.causal;

import java.io.IOException;
import java.lang.annotation.Target;
import java.util.List;
import java.util.Map;
import org.ftqueue.shell.command.local.LogsCommand;
import org.ftqueue.shell.command.local.SignalCommand;
import org.ftqueue.shell.command.local.StopCommand;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Trait;
import org.ftqueue.shell.invocation.CommandGroup;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.invocation.Subcommands;
import org.ftqueue.shell.local.LocalProcess.Signal;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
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
    CausalLocal.Status.class,
    CausalLocal.Kill.class,
    CausalLocal.Pause.class,
    CausalLocal.Resume.class,
    CausalLocal.Restart.class,
    CausalLocal.Logs.class,
    CausalLocal.Stop.class
})
final class CausalLocal extends CommandGroup implements Trait.OnThisMachine {

    @Command(
            name = "status",
            description = {
                "Show the data centres and their processes: running, paused or dead.",
                "Plain output has six columns, separated by tabs: id, state, time, shown, stalled, process."
            },
            footer = {"", "Examples:", "  ftq causal local status", "  ftq causal local status -o json"})
    static final class Status extends ReadingCommand {
        @Override
        protected ExitCode run(Invocation shell) throws IOException {
            LocalRun run = RunOption.local(shell);
            return shell.print(DataCentreTable.of(run, run.view()));
        }
    }

    /** {@code DC}: one of the run. */
    static final class DataCentreArgument {
        @Parameters(
                paramLabel = "DC",
                completionCandidates = DataCentreWords.class,
                description = "Id of the data centre: 1, 2, 3, …, or 'last'.")
        private String id;

        int in(LocalRun run, Invocation shell) {
            return RunOption.dataCentre(run.config(), shell.state().resolveLast(id, run.root()))
                    .id();
        }
    }

    /** A signal to one data centre. */
    abstract static class DataCentreSignal extends SignalCommand {
        @Mixin
        private DataCentreArgument dataCentre;

        DataCentreSignal(Signal signal) {
            super(signal);
        }

        @Override
        protected final Target target(Invocation shell) throws IOException {
            LocalRun run = RunOption.local(shell);
            int id = dataCentre.in(run, shell);
            return new Target(
                    Cell.of(id),
                    "data centre " + id,
                    run.root(),
                    run.process(id),
                    "'ftq causal local restart " + id + "' starts it");
        }
    }

    @Command(
            name = "kill",
            description = {
                "Kill a data centre's process, as a crash would (SIGKILL).",
                "Its clients cannot read or write until it restarts. No acknowledged write is lost."
            },
            footer = {"", "Examples:", "  ftq causal local kill 2"})
    static final class Kill extends DataCentreSignal {
        Kill() {
            super(Signal.KILL);
        }
    }

    @Command(
            name = "pause",
            description = "Pause a data centre's process (SIGSTOP). Messages to it wait until it resumes.",
            footer = {"", "Examples:", "  ftq causal local pause 3"})
    static final class Pause extends DataCentreSignal {
        Pause() {
            super(Signal.STOP);
        }
    }

    @Command(
            name = "resume",
            description = "Resume a paused data centre (SIGCONT).",
            footer = {"", "Examples:", "  ftq causal local resume 3"})
    static final class Resume extends DataCentreSignal {
        Resume() {
            super(Signal.CONT);
        }
    }

    @Command(
            name = "restart",
            description = "Restart a data centre, whether it is running or dead. Returns when its links are up.",
            footer = {"", "Examples:", "  ftq causal local restart 2"})
    static final class Restart extends ShellCommand {
        @Mixin
        private DataCentreArgument dataCentre;

        @Override
        protected ExitCode run(Invocation shell) throws IOException, InterruptedException {
            LocalRun run = RunOption.local(shell);
            int id = dataCentre.in(run, shell);
            run.stop(List.of(id));
            Map<Integer, Process> started = run.startDead(List.of(id), shell.environment());
            if (started.isEmpty()) {
                throw new Failure(
                        ExitCode.REJECTED, "data centre " + id + " was started by another command at the same time");
            }
            run.awaitLinked(started);
            return shell.print(Result.one(
                    Field.everywhere("id", id),
                    Field.notPlain("pid", started.get(id).pid()),
                    Field.notPlain("done", "restarted")));
        }
    }

    @Command(
            name = "logs",
            description = "Show the end of a data centre's log.",
            footer = {"", "Examples:", "  ftq causal local logs 3", "  ftq causal local logs 3 -n 200"})
    static final class Logs extends LogsCommand {
        @Mixin
        private DataCentreArgument dataCentre;

        @Override
        protected List<String> tail(Invocation shell, int count) throws IOException {
            LocalRun run = RunOption.local(shell);
            return run.logTail(dataCentre.in(run, shell), count);
        }
    }

    @Command(
            name = "stop",
            description = "Stop all data centres, and print those that were running. Their data is kept.",
            footer = {"", "Examples:", "  ftq causal local stop"})
    static final class Stop extends StopCommand {
        Stop() {
            super("data centre");
        }

        @Override
        protected List<Cell> stop(Invocation shell) throws IOException, InterruptedException {
            LocalRun run = RunOption.local(shell);
            return run.stop().stream().map(Cell::of).toList();
        }
    }
}
