package org.ftqueue.lab.clock.process;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.lab.clock.RunSettings;
import org.ftqueue.lab.page.Figure;

/** Waits for what machines say before their run begins, one step after the other and for so long in all. */
final class StartWait {
    /** Then the user is told what is waited for, and again whenever it has taken twice as long. */
    private static final long TELL_NANOS = 5 * RunSettings.SECOND;

    private static final long LOOK_MILLIS = 100;

    private final List<MachineHandle> machines;
    private final BlockingQueue<MachineHandle.Said> said;
    private final Clock clock;
    private final Duration patience;
    private final Consumer<String> waiting;
    private final long sinceNanos;
    private long tellNanos = TELL_NANOS;

    /** @param waiting gets the reason if it takes long */
    StartWait(
            List<MachineHandle> machines,
            BlockingQueue<MachineHandle.Said> said,
            Clock clock,
            Duration patience,
            Consumer<String> waiting) {
        this.machines = List.copyOf(machines);
        this.said = said;
        this.clock = clock;
        this.patience = patience;
        this.waiting = waiting;
        this.sinceNanos = clock.monotonicNanos();
    }

    /**
     * What each machine says next, by machine.
     *
     * @param beginning of the line, which is left out
     * @param step      what a machine does until it says so: "start"
     * @throws IOException that names a machine which ended instead, or those that took too long
     */
    List<String> answers(String beginning, String step) throws IOException, InterruptedException {
        String[] answers = new String[machines.size()];
        while (Arrays.asList(answers).contains(null)) {
            MachineHandle.Said next = said.poll(LOOK_MILLIS, TimeUnit.MILLISECONDS);
            if (next == null) {
                lookAtTheTime(answers, step);
            } else if (next.line() == null || !next.line().startsWith(beginning)) {
                throw notStarted(next.by());
            } else {
                answers[next.by().machine()] = next.line().substring(beginning.length());
            }
        }
        return List.of(answers);
    }

    private void lookAtTheTime(String[] answers, String step) throws IOException {
        List<String> missing = machines.stream()
                .filter(machine -> answers[machine.machine()] == null)
                .map(MachineHandle::name)
                .toList();
        String names = (missing.size() == 1 ? "machine " : "machines ") + Figure.list(missing);
        long passedNanos = clock.monotonicNanos() - sinceNanos;
        if (passedNanos >= patience.toNanos()) {
            long millis = patience.toMillis();
            String time = millis < 1_000 ? millis + " ms" : Figure.whole(millis / 1_000.0) + " s";
            throw new IOException(
                    "%s did not %s within %s; raise the timeout with --wait".formatted(names, step, time));
        }
        if (passedNanos >= tellNanos) {
            tellNanos *= 2;
            waiting.accept("waiting for %s to %s".formatted(names, step));
        }
    }

    void tellAll(String line) throws IOException, InterruptedException {
        for (MachineHandle machine : machines) {
            try {
                machine.tell(line);
            } catch (IOException gone) {
                throw notStarted(machine);
            }
        }
    }

    /** One that was killed takes the others with it, and they may be heard first. */
    private IOException notStarted(MachineHandle first) throws InterruptedException {
        MachineHandle cause =
                machines.stream().filter(MachineHandle::wasKilled).findFirst().orElse(first);
        ProcessExit exit = cause.death();
        if (exit.isInterrupt()) {
            throw new InterruptedException();
        }
        return new IOException("machine " + cause.name() + " did not start: " + exit.how());
    }
}
