package org.ftqueue.lab.clock.process;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.ftqueue.env.ChildProcesses;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.lab.clock.MachineNames;
import org.ftqueue.lab.clock.RunSettings;
import org.ftqueue.lab.clock.log.NewDirectory;
import org.ftqueue.lab.clock.log.RunDirectory;
import org.ftqueue.lab.clock.log.RunRecord;
import org.ftqueue.lab.clock.plan.RunPlan;

/**
 * A run in real time: starts a process for each machine, lets all of them begin at once when each is connected with all
 * others, and waits for the end. A machine that dies in mid-run is told of and the others go on: a machine of the model
 * cannot know either, and what they log is still worth reading.
 */
public final class RealRun implements AutoCloseable {
    /** Until everybody has heard when to begin. */
    private static final long LEAD_NANOS = 300_000_000;

    /** For a machine that the computer has no time for at the very end. */
    private static final long GRACE_NANOS = 10 * RunSettings.SECOND;

    private static final long LOOK_MILLIS = 100;

    private final RunDirectory directory;
    private final Clock clock;
    private final Watcher watcher;
    private final BlockingQueue<MachineHandle.Said> said = new LinkedBlockingQueue<>();
    private final List<MachineHandle> machines = new ArrayList<>();
    private final List<ProcessExit> deaths = new ArrayList<>();
    private RunRecord record;
    private NewDirectory made;
    private long beginNanos;

    /** Who watches a run. Called by the thread that waits for it. */
    public interface Watcher {
        /** The run has not begun after some seconds, for this reason. */
        void waiting(String reason);

        /** So much of the run has passed. */
        void reached(long nanos);

        /** The others go on. */
        void died(ProcessExit exit);
    }

    /**
     * How it went.
     *
     * @param record      with how long it lasted
     * @param deaths      machines that ended before the run did
     * @param interrupted somebody ended it early
     */
    public record Outcome(RunRecord record, List<ProcessExit> deaths, boolean interrupted) {
        public Outcome {
            deaths = List.copyOf(deaths);
        }
    }

    /**
     * How a machine's process is started.
     *
     * @param command   runs a {@link MachineProgram}; the directory, the name of the machine and its port come behind it
     * @param firstPort of the machines' ports, which follow each other; 0 for any that are free
     * @param patience  until all are connected; a busy computer needs many seconds for many processes
     */
    public record Launch(List<String> command, int firstPort, Duration patience) {
        public Launch {
            command = List.copyOf(command);
        }

        private ProcessBuilder machine(RunDirectory directory, int machine) {
            List<String> words = new ArrayList<>(command);
            words.add(directory.path().toString());
            words.add(MachineNames.name(machine));
            words.add(Integer.toString(firstPort == 0 ? 0 : firstPort + machine));
            return ChildProcesses.builder(words);
        }
    }

    private RealRun(RunDirectory directory, Clock clock, Watcher watcher) {
        this.directory = directory;
        this.clock = clock;
        this.watcher = watcher;
    }

    /**
     * Makes the directory, starts the machines, and returns when the time of their run has been set.
     *
     * @param clock as {@link MachineProgram} needs it
     * @param wall  tells at what time of day the run begins
     * @throws IOException          if the directory cannot be made or holds a run, or a machine does not start, which is
     *                              named; nothing is left of the run then
     * @throws InterruptedException with nothing left, too
     */
    public static RealRun begin(
            RunPlan plan, RunDirectory directory, Launch launch, Clock clock, InstantSource wall, Watcher watcher)
            throws IOException, InterruptedException {
        RealRun run = new RealRun(directory, clock, watcher);
        run.record = new RunRecord(plan, Optional.empty(), OptionalLong.empty());
        run.made = directory.begin(run.record);
        try {
            run.start(launch, wall);
            return run;
        } catch (IOException | InterruptedException | RuntimeException e) {
            run.close();
            directory.discardIfEmpty(run.made);
            throw e;
        }
    }

    private void start(Launch launch, InstantSource wall) throws IOException, InterruptedException {
        int count = record.plan().settings().machines();
        for (int machine = 0; machine < count; machine++) {
            machines.add(new MachineHandle(machine, launch.machine(directory, machine), said));
        }
        StartWait wait = new StartWait(machines, said, clock, launch.patience(), watcher::waiting);
        List<String> ports = wait.answers(MachineProgram.LISTENING, "start");
        wait.tellAll(MachineProgram.PORTS + String.join(",", ports));
        wait.answers(MachineProgram.CONNECTED, "connect with the others");
        beginNanos = clock.monotonicNanos() + LEAD_NANOS;
        Instant beginsAt = wall.instant().plusNanos(LEAD_NANOS);
        record = new RunRecord(record.plan(), Optional.of(beginsAt), OptionalLong.empty());
        directory.note(record);
        wait.tellAll(MachineProgram.BEGIN + beginNanos + " " + beginsAt);
    }

    /**
     * Returns when the run is over, or was interrupted and all machines have closed their logs.
     *
     * @throws IOException          if no machine has logged a tick; nothing is left of the run then
     * @throws InterruptedException if it was interrupted before the first tick, with nothing left, too
     */
    public Outcome await() throws IOException, InterruptedException {
        long durationNanos = record.plan().settings().durationNanos();
        int left = machines.size();
        boolean interrupted = false;
        try {
            while (left > 0 && !interrupted && passedNanos() < durationNanos + GRACE_NANOS) {
                MachineHandle.Said next = said.poll(LOOK_MILLIS, TimeUnit.MILLISECONDS);
                watcher.reached(Math.max(0, Math.min(durationNanos, passedNanos())));
                if (next != null && next.line() == null) {
                    left--;
                    interrupted = !next.by().hasEnded() && isInterrupt(next.by().death());
                }
            }
        } catch (InterruptedException e) {
            interrupted = true;
        }
        long lastedNanos = Math.max(1, Math.min(durationNanos, passedNanos()));
        stop(left);
        if (directory.discardIfEmpty(made)) {
            if (interrupted) {
                throw new InterruptedException();
            }
            throw new IOException("no machine has logged a tick, so the run has no record");
        }
        return new Outcome(record.lasting(lastedNanos), deaths, interrupted);
    }

    private boolean isInterrupt(ProcessExit exit) {
        if (!exit.isInterrupt()) {
            deaths.add(exit);
            watcher.died(exit);
        }
        return exit.isInterrupt();
    }

    /** The thread may have been interrupted once; that is over, and the logs are to be closed now. */
    private void stop(int running) {
        machines.forEach(MachineHandle::stop);
        long deadlineNanos = clock.monotonicNanos() + GRACE_NANOS;
        try {
            for (int left = running; left > 0 && clock.monotonicNanos() < deadlineNanos; ) {
                MachineHandle.Said next = said.poll(LOOK_MILLIS, TimeUnit.MILLISECONDS);
                left -= next != null && next.line() == null ? 1 : 0;
            }
        } catch (InterruptedException again) {
            Thread.currentThread().interrupt();
        }
        close();
    }

    private long passedNanos() {
        return clock.monotonicNanos() - beginNanos;
    }

    /** Ends whatever still runs. */
    @Override
    public void close() {
        machines.forEach(MachineHandle::kill);
        machines.forEach(MachineHandle::awaitEnd);
    }
}
