package org.ftqueue.shell.command.chaos;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.shell.command.chaos.ChaosPlan.Action;
import org.ftqueue.shell.command.chaos.ChaosPlan.Sleep;
import org.ftqueue.shell.command.chaos.ChaosPlan.Step;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Failures;
import org.ftqueue.shell.render.Output;

/**
 * Runs the lines of a plan as commands, and prints each before it runs. If the plan cannot be finished, it repairs the faults that it
 * then finds, and prints those lines too. For the thread of the command.
 */
public final class ChaosRun {
    private final ChaosPlan plan;
    private final Observed target;
    private final Commands commands;
    private final Consumer<String> printer;

    /** Runs one command line. */
    public interface Commands {
        /** Returns the failure of the command; empty after a success. Is called on a new thread for each line. */
        Optional<Failure> run(String line);
    }

    /** The state of the cluster and the programs. */
    public interface Observed {
        /** Returns whether a program has exited by itself with code 0. */
        boolean hasFinished(String program);

        /** Returns the name of a node or member that has no process. */
        Optional<String> deadMember();

        /** Returns the commands that end all faults of this moment, in the order in which they can run. */
        List<String> repairs() throws IOException;

        /** Returns whether the cluster is about to be removed, so that a repair would only start processes in vain. */
        boolean isEnding();
    }

    /** @param printer may throw {@link Output.ReaderGone}, which ends the run */
    public ChaosRun(ChaosPlan plan, Observed target, Commands commands, Consumer<String> printer) {
        this.plan = plan;
        this.target = target;
        this.commands = commands;
        this.printer = printer;
    }

    /**
     * Returns when the plan has ended, and all its faults are repaired.
     *
     * @throws Failure after an interrupt, a failed line, or the death of a node that the plan has not killed
     */
    public void run() {
        printer.accept("# " + plan.command());
        try {
            for (Step step : plan.steps()) {
                run(step);
            }
            requireAllMembers();
        } catch (Output.ReaderGone gone) {
            List<String> left = repair();
            throw left.isEmpty() ? gone : new Failure(ExitCode.REJECTED, "chaos has lost its reader" + advice(left));
        } catch (InterruptedException | RuntimeException thrown) {
            Failure failure = Failures.of(thrown);
            if (target.isEnding()) {
                throw Failure.interrupted();
            }
            throw failure.because(plan.command() + ": " + failure.getMessage() + advice(repair()));
        }
    }

    private void run(Step step) throws InterruptedException {
        if (step instanceof Sleep sleep) {
            printer.accept(sleep.line());
            Thread.sleep(sleep.time().toMillis());
        } else if (step instanceof Action action) {
            if (isForFinishedProgram(action)) {
                printer.accept("# " + action.line());
                return;
            }
            printer.accept(action.line());
            Optional<Failure> failure = runToItsEnd(action.line());
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            if (failure.isPresent() && !isForFinishedProgram(action)) {
                throw failure.get()
                        .because("'" + action.line() + "' has failed: "
                                + failure.get().getMessage());
            }
        }
    }

    /** A program that has done its work, such as a producer, must not do it again. */
    private boolean isForFinishedProgram(Action action) {
        return action.program().isPresent()
                && target.hasFinished(action.program().get());
    }

    /** No interrupt reaches the command. Its signal could otherwise arrive after the repair has looked at the processes. */
    private Optional<Failure> runToItsEnd(String line) {
        return CompletableFuture.supplyAsync(() -> commands.run(line), task -> DaemonThreads.start("chaos", task))
                .join();
    }

    private void requireAllMembers() {
        Optional<String> dead = target.deadMember();
        if (dead.isPresent()) {
            throw new Failure(ExitCode.REJECTED, dead.get() + " has exited, and chaos has not killed it; see its log");
        }
    }

    /** Tries every repair, and returns the lines of those that have failed. */
    private List<String> repair() {
        List<String> lines = new ArrayList<>();
        try {
            lines.addAll(target.repairs());
        } catch (IOException unreadable) {
            throw Failure.configuration(plan.command() + " cannot find its faults to repair them: "
                    + Failures.of(unreadable).getMessage());
        }
        plan.lastLine().ifPresent(lines::add);
        printIfRead("# stopped early");
        List<String> failed = new ArrayList<>();
        for (String line : lines) {
            printIfRead(line);
            if (runToItsEnd(line).isPresent()) {
                failed.add(line);
            }
        }
        return failed;
    }

    private void printIfRead(String line) {
        try {
            printer.accept(line);
        } catch (Output.ReaderGone gone) {
            // The repairs go on.
        }
    }

    private static String advice(List<String> failedRepairs) {
        return failedRepairs.isEmpty()
                ? "; its faults are repaired"
                : "; these repairs have failed, so run them again: " + String.join("; ", failedRepairs);
    }
}
