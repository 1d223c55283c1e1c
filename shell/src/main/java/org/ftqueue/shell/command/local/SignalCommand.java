package org.ftqueue.shell.command.local;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.invocation.ShellState;
import org.ftqueue.shell.local.LocalProcess;
import org.ftqueue.shell.local.LocalProcess.Signal;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;

/** A signal to one process of this machine, and the id of whose process it is as answer. */
public abstract class SignalCommand extends ShellCommand {
    /** As the answer tells it. */
    private static final Map<Signal, String> DONE =
            Map.of(Signal.STOP, "paused", Signal.CONT, "resumed", Signal.KILL, "killed");

    private final Signal signal;

    protected SignalCommand(Signal signal) {
        this.signal = signal;
    }

    /**
     * Whose process is meant.
     *
     * @param id     as the answer has it
     * @param name   as a failure has it
     * @param directory of its cluster, group or run
     * @param remedy the command that starts it
     */
    public record Target(Cell id, String name, Path directory, LocalProcess process, String remedy) {}

    protected abstract Target target(Invocation shell) throws IOException;

    @Override
    protected final ExitCode run(Invocation shell) throws IOException, InterruptedException {
        Target target = target(shell);
        LocalProcess process = target.process();
        long pid = process.pid()
                .orElseThrow(
                        () -> new Failure(ExitCode.REJECTED, target.name() + " is not running; " + target.remedy()));
        if (signal != Signal.CONT) {
            shell.state().beforeFault((signal == Signal.KILL ? "kill " : "pause ") + target.name());
        }
        if (!process.send(signal)) {
            throw LocalProcess.notAllowed(List.of(process));
        }
        if (signal != Signal.CONT) {
            shell.state()
                    .hit(new ShellState.Victim(target.directory(), target.id().display()));
        }
        if (signal == Signal.KILL && !process.awaitDead(System.nanoTime() + LocalProcess.GRACE.toNanos())) {
            throw new Failure(ExitCode.REJECTED, target.name() + " (pid " + pid + ") has not exited");
        }
        return shell.print(Result.one(
                Field.everywhere("id", target.id()),
                Field.notPlain("pid", pid),
                Field.notPlain("done", DONE.get(signal))));
    }
}
