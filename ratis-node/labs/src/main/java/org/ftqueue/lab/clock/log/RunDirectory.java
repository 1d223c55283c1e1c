package org.ftqueue.lab.clock.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.ftqueue.lab.clock.Event;
import org.ftqueue.lab.clock.MachineNames;
import org.ftqueue.lab.clock.RunSettings;
import org.ftqueue.lab.clock.plan.RunPlan;
import org.ftqueue.lab.spacetime.ShiViz;
import org.ftqueue.text.TextReader;

/**
 * The files of one run: {@code run.yaml} with its plan, {@code A.csv}, {@code B.csv} … with the events of each machine, and
 * {@code run.shiviz}.
 */
public record RunDirectory(Path path) {
    private static final String RUN = "run.yaml";
    private static final String SHIVIZ = "run.shiviz";

    private static final Pattern OWN_FILE = Pattern.compile("run\\.(yaml|shiviz)|[A-Z]\\.csv");

    /** Far more events than anybody looks at, and few enough for the memory of a short command. */
    private static final int MOST_DRAWN = 100_000;

    /** A machine whose log ends so many periods before the run did has ended early. */
    private static final int MISSED_PERIODS = 3;

    private record Sent(int machine, long number) {}

    public RunDirectory {
        Objects.requireNonNull(path, "path");
    }

    /** Whether there is a run, whatever its state. */
    public static boolean holdsRun(Path path) {
        return Files.isRegularFile(path.resolve(RUN));
    }

    /** Where the events of one machine are, as {@link EventCsv} has them. */
    public Path log(int machine) {
        return path.resolve(MachineNames.name(machine) + ".csv");
    }

    /**
     * Makes the directory for a run that is about to begin.
     *
     * @return for {@link #discardIfEmpty}
     * @throws IOException if it cannot be made, or there is a run in it; nothing new is left then
     */
    public NewDirectory begin(RunRecord record) throws IOException {
        if (holdsRun(path)) {
            throw new IOException(path + " holds a run already");
        }
        NewDirectory directory = NewDirectory.make(path);
        try {
            note(record);
            return directory;
        } catch (IOException e) {
            directory.discard(RunDirectory::writes);
            throw e;
        }
    }

    /**
     * Removes a run that came to nothing. Its machines must have ended.
     *
     * @param directory from {@link #begin}
     * @return false if a log has an event, which is kept
     */
    public boolean discardIfEmpty(NewDirectory directory) {
        boolean empty = IntStream.range(0, MachineNames.MOST_MACHINES)
                .allMatch(machine -> log(machine).toFile().length() <= EventCsv.HEADER.length() + 1);
        if (empty) {
            directory.discard(RunDirectory::writes);
        }
        return empty;
    }

    /**
     * Writes down what is known of the run by now.
     *
     * @throws IOException that names the file; what was written before is still there
     */
    public void note(RunRecord record) throws IOException {
        WholeFile.write(path.resolve(RUN), out -> out.append(RunRecordYaml.write(record)));
    }

    /**
     * Notes how a run ended, and adds what is computed from its logs.
     *
     * @param run as {@link #read(RunRecord)} found it
     */
    public void finish(RunRecord record, RecordedRun run) throws IOException {
        note(record);
        if (!unsent(run.events()).isEmpty()) {
            return;
        }
        List<Event> drawn =
                run.events().subList(0, Math.min(MOST_DRAWN, run.events().size()));
        WholeFile.write(
                path.resolve(SHIVIZ),
                out -> ShiViz.write(RunSpaceTime.of("", "", run.settings().machines(), run.beganAt(), drawn), out));
    }

    /** Whether a file of this name is one that a run leaves in its directory, reports apart. */
    public static boolean writes(String file) {
        return OWN_FILE.matcher(file).matches();
    }

    /** What was asked for. */
    public RunPlan plan() throws IOException {
        return record().plan();
    }

    private RunRecord record() throws IOException {
        Path file = path.resolve(RUN);
        return RunRecordYaml.parse(file.toString(), TextReader.readOwnFile(file));
    }

    /**
     * The run as its files tell it. A half line at the end of a log is left out and named as missing, and so is a log that
     * ends early or is not there.
     *
     * @throws IOException              if a file cannot be read
     * @throws IllegalArgumentException if one is not what it should be, with its name and line
     */
    public RecordedRun read() throws IOException {
        return read(record());
    }

    /** The same, for somebody who knows better than the file how the run ended. */
    public RecordedRun read(RunRecord record) throws IOException {
        RunSettings settings = record.plan().settings();
        List<String> missing = new ArrayList<>();
        List<MachineLog> logs = new ArrayList<>();
        for (int machine = 0; machine < settings.machines(); machine++) {
            logs.add(MachineLog.read(log(machine), machine));
            missing.addAll(logs.get(machine).missing());
        }
        List<Event> events = logs.stream()
                .flatMap(log -> log.events().stream())
                .sorted(Comparator.comparingLong(Event::timeNanos).thenComparingInt(Event::machine))
                .toList();
        long lastNanos = events.isEmpty() ? 0 : events.get(events.size() - 1).timeNanos();
        long lastedNanos = Math.max(record.lastedNanos().orElse(lastNanos), lastNanos + 1);
        if (record.lastedNanos().isEmpty()) {
            missing.add("the end of the run was not recorded, so the time of its last event is used");
        } else if (lastedNanos < settings.durationNanos()) {
            missing.add("the run was stopped after %s of %s"
                    .formatted(seconds(lastedNanos), seconds(settings.durationNanos())));
        }
        for (int machine = 0; machine < settings.machines(); machine++) {
            missing.addAll(early(
                    machine,
                    logs.get(machine).events(),
                    lastedNanos,
                    settings.rates().get(machine)));
        }
        missing.addAll(unsent(events));
        return new RecordedRun(record.plan(), record.beganAt(), lastedNanos, events, missing);
    }

    private static List<String> early(int machine, List<Event> events, long lastedNanos, int rate) {
        long endNanos = events.isEmpty() ? 0 : events.get(events.size() - 1).timeNanos();
        return lastedNanos - endNanos <= MISSED_PERIODS * RunSettings.SECOND / rate
                ? List.of()
                : List.of("the log of %s ends at %s of %s"
                        .formatted(MachineNames.name(machine), seconds(endNanos), seconds(lastedNanos)));
    }

    private static String seconds(long nanos) {
        return "%.3f s".formatted(nanos / (double) RunSettings.SECOND);
    }

    /** A receive of what no log sends: a log was shortened, for a machine writes of a send before it sends. */
    private static List<String> unsent(List<Event> events) {
        Set<Sent> sent = new HashSet<>();
        long lost = 0;
        for (Event event : events) {
            if (event.kind() == Event.Kind.SEND) {
                sent.add(new Sent(event.machine(), event.number()));
            } else if (event.kind() == Event.Kind.RECEIVE
                    && !sent.contains(new Sent(event.peers().get(0), event.message()))) {
                lost++;
            }
        }
        return lost == 0
                ? List.of()
                : List.of(lost + " messages were received, but no log has an earlier send for them");
    }
}
