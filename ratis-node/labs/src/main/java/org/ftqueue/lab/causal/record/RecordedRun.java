package org.ftqueue.lab.causal.record;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.ftqueue.text.TextException;
import org.ftqueue.text.TextLines;

/**
 * What all data centres of a run wrote down.
 *
 * @param run          its name
 * @param dataCentres  how many it has
 * @param byDataCentre each in the order in which it happened there, from its first start on
 */
public record RecordedRun(String run, int dataCentres, Map<Integer, List<Recorded>> byDataCentre) {

    public RecordedRun {
        byDataCentre = Collections.unmodifiableMap(new TreeMap<>(byDataCentre));
        for (int id = 1; id <= dataCentres; id++) {
            if (!byDataCentre.containsKey(id)) {
                throw new IllegalArgumentException("data centre " + id + " has no record");
            }
        }
    }

    /**
     * Reads the record of each data centre below a directory.
     *
     * @throws RecordException if one is missing or damaged; half a line at the end is none
     */
    public static RecordedRun read(Path directory) throws IOException {
        Map<Integer, List<Recorded>> byDataCentre = new TreeMap<>();
        Recorded.Start first = null;
        for (Path file : files(directory)) {
            List<Recorded> events = readFile(file);
            if (events.isEmpty()) {
                continue;
            }
            if (!(events.get(0) instanceof Recorded.Start start)) {
                throw new RecordException(file + ", line 1: a record begins with a start");
            }
            first = first == null ? start : first;
            requireSameRun(file, events, first);
            if (byDataCentre.put(start.dataCentre(), events) != null) {
                throw new RecordException(file + " is a second record of data centre " + start.dataCentre());
            }
        }
        if (first == null) {
            throw new RecordException("there is no " + RecordForm.FILE + " of a data centre in " + directory);
        }
        for (int id = 1; id <= first.dataCentres(); id++) {
            if (!byDataCentre.containsKey(id)) {
                throw new RecordException("the record of data centre " + id + " is missing in " + directory + "; run '"
                        + first.run() + "' has " + first.dataCentres() + " data centres");
            }
        }
        return new RecordedRun(first.run(), first.dataCentres(), byDataCentre);
    }

    private static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.map(entry -> entry.resolve(RecordForm.FILE))
                    .filter(Files::isRegularFile)
                    .sorted()
                    .toList();
        }
    }

    private static void requireSameRun(Path file, List<Recorded> events, Recorded.Start first) {
        Recorded.Start own = (Recorded.Start) events.get(0);
        for (Recorded event : events) {
            if (event instanceof Recorded.Start start
                    && (start.dataCentre() != own.dataCentre()
                            || !start.run().equals(first.run())
                            || start.dataCentres() != first.dataCentres())) {
                throw new RecordException(file + " has a start of data centre " + start.dataCentre() + " of "
                        + start.dataCentres() + " of run '" + start.run() + "' among those of data centre "
                        + own.dataCentre() + " of " + first.dataCentres() + " of run '" + first.run() + "'");
            }
        }
    }

    /** As {@link #read}, of one data centre. */
    static List<Recorded> readFile(Path file) throws IOException {
        List<Recorded> events = new ArrayList<>();
        try (BufferedReader reader = TextLines.reader(file.toString(), Files.newInputStream(file))) {
            String line = reader.readLine();
            for (int number = 1; line != null; number++) {
                String next = reader.readLine();
                try {
                    if (!line.isBlank()) {
                        events.add(RecordLine.parse(line));
                    }
                } catch (JsonLine.CutOffException e) {
                    // Of a process that was killed, or that writes it at this moment.
                    if (next != null) {
                        throw damaged(file, number, e);
                    }
                } catch (IllegalArgumentException | ArithmeticException e) {
                    throw damaged(file, number, e);
                }
                line = next;
            }
        } catch (TextException e) {
            throw new RecordException(e.getMessage());
        }
        return events;
    }

    private static RecordException damaged(Path file, int number, RuntimeException why) {
        return new RecordException(file + ", line " + number + " " + why.getMessage());
    }
}
