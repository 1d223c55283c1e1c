package org.ftqueue.shell.command.labs.clocks;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.lab.clock.log.RecordedRun;
import org.ftqueue.lab.clock.log.RunDirectory;
import org.ftqueue.lab.clock.log.RunRecord;
import org.ftqueue.lab.clock.log.VirtualRecording;
import org.ftqueue.lab.clock.plan.RunPlan;
import org.ftqueue.lab.clock.process.ProcessExit;
import org.ftqueue.lab.clock.process.RealRun;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.SilentLogging;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.local.JavaCommand;

/**
 * Makes runs in either world, and tells of machines that die.
 *
 * @param firstPort of the machines of real runs; 0 for any that are free
 * @param patience until the processes of a real run have started
 */
record ClockRuns(Invocation shell, int firstPort, Duration patience) {
    /** As of other short commands; a machine needs next to nothing. */
    private static final List<String> JVM_OPTIONS = List.of(
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-Xshare:auto",
            "-Xmx64m",
            "-Dio.netty.jfr.enabled=false",
            "-Dslf4j.provider=" + SilentLogging.class.getName(),
            "-Dslf4j.internal.verbosity=WARN");

    /** By its name: it knows every command, and so these. */
    private static final String FTQ = "org.ftqueue.shell.Ftq";

    /**
     * A run that was made, whole or not.
     *
     * @param code what the process tells its caller
     */
    record Made(RecordedRun run, ExitCode code) {}

    /**
     * Makes one run. An interrupt ends it early, with complete logs.
     *
     * @param reached gets the nanoseconds of a real run that have passed
     * @throws IOException          if it cannot be made; a run without a single event leaves no directory
     * @throws InterruptedException if it was interrupted before the first event
     */
    Made make(RunPlan plan, Path path, LongConsumer reached) throws IOException, InterruptedException {
        RunDirectory directory = new RunDirectory(path);
        if (plan.isVirtual()) {
            RunRecord record = VirtualRecording.make(plan, directory);
            boolean whole =
                    record.lastedNanos().orElseThrow() == plan.settings().durationNanos();
            return finish(directory, record, whole ? ExitCode.APPLIED : ExitCode.INTERRUPTED);
        }
        RealRun.Launch launch = new RealRun.Launch(machineCommand(), firstPort, patience);
        try (RealRun run =
                RealRun.begin(plan, directory, launch, Clock.system(), InstantSource.system(), watcher(reached))) {
            RealRun.Outcome outcome = run.await();
            return finish(directory, outcome.record(), code(outcome));
        }
    }

    private RealRun.Watcher watcher(LongConsumer reached) {
        return new RealRun.Watcher() {
            @Override
            public void waiting(String reason) {
                shell.output().remark("ftq: " + reason);
            }

            @Override
            public void reached(long nanos) {
                reached.accept(nanos);
            }

            @Override
            public void died(ProcessExit exit) {
                shell.output().remark("ftq: " + exit + "; the others continue");
            }
        };
    }

    /** What the logs have is told even if the disk has no room for more. */
    private Made finish(RunDirectory directory, RunRecord record, ExitCode code) throws IOException {
        RecordedRun run = directory.read(record);
        try {
            directory.finish(record, run);
            return new Made(run, code);
        } catch (IOException e) {
            shell.output().remark("ftq: " + e.getMessage());
            return new Made(run, code == ExitCode.APPLIED ? ExitCode.CONFIGURATION : code);
        }
    }

    private static ExitCode code(RealRun.Outcome outcome) {
        if (outcome.interrupted()) {
            return ExitCode.INTERRUPTED;
        }
        if (outcome.deaths().isEmpty()) {
            return ExitCode.APPLIED;
        }
        boolean ofFile = outcome.deaths().stream().anyMatch(exit -> exit.code() == ExitCode.CONFIGURATION.code());
        return ofFile ? ExitCode.CONFIGURATION : ExitCode.REJECTED;
    }

    private List<String> machineCommand() {
        // The wildcard keeps the command line short enough for people, and for tools that cut long ones off.
        String classPath = shell.environment()
                .home()
                .map(home -> home.resolve("lib") + "/*")
                .orElse(System.getProperty("java.class.path"));
        List<String> command = new ArrayList<>(JavaCommand.ofThisJvm());
        command.addAll(JVM_OPTIONS);
        command.addAll(List.of("-cp", classPath, FTQ, "clocks", "machine"));
        return command;
    }
}
