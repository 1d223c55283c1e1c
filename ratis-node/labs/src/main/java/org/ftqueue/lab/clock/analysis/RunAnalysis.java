package org.ftqueue.lab.clock.analysis;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.ftqueue.lab.clock.Event;
import org.ftqueue.lab.clock.RunSettings;
import org.ftqueue.lab.clock.VirtualRun;

/**
 * Reads the events of a run, whether virtual or read from logs, in the order of time. Not safe for use by two threads.
 */
public final class RunAnalysis implements Consumer<Event> {
    private final long sampleNanos;
    private final List<MachineRecords> machines = new ArrayList<>();
    private final long[] queued;
    private final List<Moment> moments = new ArrayList<>();
    private long nextSampleNanos;
    private long lastNanos;

    /**
     * @param rates       nominal, of each machine
     * @param sampleNanos between two moments
     */
    public RunAnalysis(List<Integer> rates, long sampleNanos) {
        if (sampleNanos < 1) {
            throw new IllegalArgumentException("no time between two moments");
        }
        this.sampleNanos = sampleNanos;
        this.queued = new long[rates.size()];
        rates.forEach(rate -> machines.add(new MachineRecords(rate)));
    }

    /** What a virtual run says, looked at once a second. */
    public static RunFigures ofVirtual(RunSettings settings, long seed) {
        RunAnalysis analysis = new RunAnalysis(settings.rates(), RunSettings.SECOND);
        VirtualRun.run(settings, seed, analysis);
        return analysis.finish(settings.durationNanos());
    }

    /** @throws IllegalArgumentException if it happened before the one before, or at a machine that is not of the run */
    @Override
    public void accept(Event event) {
        if (event.timeNanos() < lastNanos || event.machine() >= machines.size()) {
            throw new IllegalArgumentException("out of order, or of another run: " + event);
        }
        lastNanos = event.timeNanos();
        sampleUntil(lastNanos);
        machines.get(event.machine()).add(event);
        if (event.kind() == Event.Kind.SEND) {
            event.peers().forEach(peer -> queued[peer]++);
        } else if (event.kind() == Event.Kind.RECEIVE) {
            queued[event.machine()]--;
        }
    }

    /** The moment at a time is before what happens at it. */
    private void sampleUntil(long timeNanos) {
        for (; nextSampleNanos <= timeNanos; nextSampleNanos += sampleNanos) {
            sample(nextSampleNanos);
        }
    }

    private void sample(long timeNanos) {
        moments.add(new Moment(
                timeNanos,
                machines.stream().map(MachineRecords::clock).toList(),
                Arrays.stream(queued).boxed().toList()));
    }

    /**
     * Ends with a moment at the end, whatever the step: in place of the last one, if that is less than half a step before.
     *
     * @param durationNanos of the run, after its last event
     */
    public RunFigures finish(long durationNanos) {
        sampleUntil(durationNanos - sampleNanos / 2);
        sample(durationNanos);
        return new RunFigures(
                durationNanos, machines.stream().map(MachineRecords::figures).toList(), moments);
    }
}
