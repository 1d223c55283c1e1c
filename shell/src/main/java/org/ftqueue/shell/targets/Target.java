package org.ftqueue.shell.targets;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Fault;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellState;
import org.ftqueue.shell.local.LocalProcess;
import org.ftqueue.shell.local.LocalProcess.Signal;
import org.ftqueue.shell.local.LocalProcesses;
import org.ftqueue.shell.render.Result;

/**
 * A Raft cluster, sequencer group or causal run whose members are processes of this machine. Its faults and repairs print nothing,
 * and tell the {@link ShellState}. Methods block, and are for the thread of the command.
 *
 * @param <I> the id of a member
 */
public interface Target<I> {
    /**
     * A member that was restarted.
     *
     * @param warning why the member cannot take part yet; empty if it does
     */
    record Restarted(Result result, Optional<String> warning) {}

    /** Returns the members and their processes. */
    LocalProcesses<I> processes();

    /** Returns the member that a word names: its id, {@code last}, or a role. Throws a {@link Failure} if there is none. */
    I member(String word, Invocation shell);

    /** Asks all members, and prints their answers with the state of their processes. */
    void printStatus(Invocation shell) throws IOException;

    /** Returns the advice for a member that is not running, with the command that starts it. */
    String howToStart(I id);

    /** Restarts a running or dead member, and waits until it takes part. Throws a {@link Failure} if members cannot come back. */
    Restarted restart(I id, Invocation shell) throws IOException, InterruptedException;

    /** Sends SIGKILL to a member, and waits until its process has exited. Returns the pid. */
    default long kill(I id, ShellState state) throws IOException, InterruptedException {
        long pid = fault(Fault.Kind.DOWN, "kill", Signal.KILL, id, state);
        if (!processes().process(id).awaitDead(System.nanoTime() + LocalProcess.GRACE.toNanos())) {
            throw new Failure(ExitCode.REJECTED, processes().name(id) + " (pid " + pid + ") has not exited");
        }
        return pid;
    }

    /** Sends SIGSTOP to a member. Returns the pid. */
    default long pause(I id, ShellState state) throws IOException, InterruptedException {
        return fault(Fault.Kind.PAUSED, "pause", Signal.STOP, id, state);
    }

    /** Sends SIGCONT to a member. Returns the pid. */
    default long resume(I id, ShellState state) throws IOException, InterruptedException {
        long pid = pid(id);
        send(Signal.CONT, id);
        state.repaired(Fault.Kind.PAUSED, List.of(processes().name(id)));
        return pid;
    }

    /** Stops all members, and returns those that were running. */
    default List<I> stop(ShellState state) throws IOException, InterruptedException {
        state.beforeFault(
                new Fault(Fault.Kind.DOWN, processes().names(processes().ids()), "stop"));
        return processes().stop();
    }

    private long fault(Fault.Kind kind, String verb, Signal signal, I id, ShellState state)
            throws IOException, InterruptedException {
        long pid = pid(id);
        state.beforeFault(Fault.of(kind, verb, processes().name(id)));
        send(signal, id);
        state.hit(new ShellState.Victim(processes().root(), id.toString()));
        return pid;
    }

    /** Returns the pid of a member. Throws a {@link Failure} if the member is dead. */
    default long pid(I id) {
        return processes()
                .process(id)
                .pid()
                .orElseThrow(() ->
                        new Failure(ExitCode.REJECTED, processes().name(id) + " is not running; " + howToStart(id)));
    }

    private void send(Signal signal, I id) throws IOException, InterruptedException {
        LocalProcess process = processes().process(id);
        if (!process.send(signal)) {
            throw LocalProcess.notAllowed(List.of(process));
        }
    }
}
