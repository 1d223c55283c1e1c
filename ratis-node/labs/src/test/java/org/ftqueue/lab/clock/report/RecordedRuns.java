package org.ftqueue.lab.clock.report;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.lab.clock.Event;
import org.ftqueue.lab.clock.RunSettings;
import org.ftqueue.lab.clock.VirtualRun;
import org.ftqueue.lab.clock.log.RecordedRun;
import org.ftqueue.lab.clock.log.RunDirectory;
import org.ftqueue.lab.clock.log.VirtualRecording;
import org.ftqueue.lab.clock.plan.RunPlan;

/** Runs to report: in virtual time, from given events, or in a directory. */
final class RecordedRuns {
    private RecordedRuns() {}

    static RecordedRun virtual(List<Integer> rates, long seconds, long seed) {
        RunSettings settings = RunSettings.of(rates, seconds);
        List<Event> events = new ArrayList<>();
        VirtualRun.run(settings, seed, events::add);
        return of(settings, seed, events, List.of());
    }

    static RecordedRun of(RunSettings settings, long seed, List<Event> events, List<String> missing) {
        return new RecordedRun(plan(settings, seed), Optional.empty(), settings.durationNanos(), events, missing);
    }

    /** A run in which each machine has one event, after which its clock is as given. */
    static RecordedRun jumpingTo(RunSettings settings, long... clocks) {
        List<Event> events = new ArrayList<>();
        for (long clock : clocks) {
            events.add(new Event(
                    events.size(), 1, RunSettings.SECOND, Event.Kind.INTERNAL, 10, clock, clock, 0, List.of(), 0, 0));
        }
        return of(settings, 1, events, List.of());
    }

    private static RunPlan plan(RunSettings settings, long seed) {
        return new RunPlan(settings, seed, RunPlan.World.VIRTUAL);
    }

    /** Leaves what a virtual run leaves in its directory. */
    static void write(Path path, List<Integer> rates, long seconds, long seed) throws IOException {
        RunDirectory directory = new RunDirectory(path);
        directory.note(VirtualRecording.make(plan(RunSettings.of(rates, seconds), seed), directory));
    }
}
