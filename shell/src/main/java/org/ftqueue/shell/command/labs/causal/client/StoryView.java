package org.ftqueue.shell.command.labs.causal.client;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.ftqueue.lab.causal.record.RecordTail;
import org.ftqueue.lab.causal.record.Recorded;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;

/** Tells what happens in the data centres of this machine while it happens. For one thread. */
public final class StoryView {
    /** Long enough for a line to be on disk, so that lines of different data centres come in the order of time. */
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(60);

    private record Line(int dataCentre, Recorded event) {}

    private final Map<Integer, RecordTail> tails = new TreeMap<>();
    private final StoryColumns columns;
    private final Consumer<String> lines;
    private List<Line> waiting = new ArrayList<>();
    private long lastLookNanos = System.nanoTime();

    /**
     * @param directories of the data centres, in order of their ids
     * @param lines       where what happens is told
     */
    public StoryView(List<Path> directories, Consumer<String> lines) {
        for (Path directory : directories) {
            tails.put(tails.size() + 1, new RecordTail(directory));
        }
        this.columns = new StoryColumns(directories.size(), System.nanoTime());
        this.lines = lines;
        lines.accept(columns.head());
    }

    public Duration longestStall() {
        return columns.longestStall();
    }

    /** Tells for so long. */
    public void tell(Duration duration) throws IOException, InterruptedException {
        long endNanos = System.nanoTime() + duration.toNanos();
        while (System.nanoTime() < endNanos) {
            pause();
            tellWhatCame();
        }
    }

    /**
     * Tells until that has happened in a data centre.
     *
     * @throws Failure if it does not happen in time
     */
    public void tellUntil(int dataCentre, Predicate<Recorded> event, Duration patience)
            throws IOException, InterruptedException {
        long endNanos = System.nanoTime() + patience.toNanos();
        while (!tellWhatCame().stream().anyMatch(line -> line.dataCentre() == dataCentre && event.test(line.event()))) {
            if (System.nanoTime() > endNanos) {
                throw new Failure(
                        ExitCode.UNAVAILABLE,
                        "data centre " + dataCentre + " does not behave as expected; see its log");
            }
            pause();
        }
    }

    private static void pause() throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(BETWEEN_LOOKS.toNanos());
    }

    /** What another data centre did before the last look has come by now. */
    private List<Line> tellWhatCame() throws IOException {
        long nowNanos = System.nanoTime();
        for (Map.Entry<Integer, RecordTail> tail : tails.entrySet()) {
            tail.getValue().next().forEach(event -> waiting.add(new Line(tail.getKey(), event)));
        }
        List<Line> ripe = waiting.stream()
                .filter(line -> line.event().nanos() < lastLookNanos)
                .sorted(Comparator.comparingLong(line -> line.event().nanos()))
                .toList();
        waiting = new ArrayList<>(waiting.stream()
                .filter(line -> line.event().nanos() >= lastLookNanos)
                .toList());
        ripe.forEach(line -> columns.line(line.dataCentre(), line.event()).ifPresent(lines));
        lastLookNanos = nowNanos;
        return ripe;
    }
}
