package org.ftqueue.lab.clock.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ftqueue.lab.clock.Event;
import org.ftqueue.lab.clock.MachineNames;
import org.ftqueue.text.TextReader;

/**
 * One machine's log as it was found.
 *
 * @param missing what it leaves out, a sentence each
 */
record MachineLog(List<Event> events, List<String> missing) {
    MachineLog {
        events = List.copyOf(events);
        missing = List.copyOf(missing);
    }

    /**
     * Only the last line may be half: the machine could not write the rest of it.
     *
     * @throws IllegalArgumentException that names the line which is no event, or not the next one of this machine
     */
    static MachineLog read(Path file, int machine) throws IOException {
        if (Files.notExists(file)) {
            return new MachineLog(List.of(), List.of("there is no " + file.getFileName()));
        }
        String text = TextReader.readOwnFile(file);
        List<String> missing = new ArrayList<>();
        List<String> lines = new ArrayList<>(text.lines().toList());
        if (!text.isEmpty() && !text.endsWith("\n")) {
            lines.remove(lines.size() - 1);
            missing.add("the last line of " + file.getFileName() + " is incomplete");
        }
        if (lines.isEmpty()) {
            missing.add(file.getFileName() + " is empty");
            return new MachineLog(List.of(), missing);
        }
        if (!List.of(EventCsv.HEADER, EventCsv.HEADER_WITHOUT_TIME_OF_DAY).contains(lines.get(0))) {
            throw new IllegalArgumentException(file + ":1: is not '" + EventCsv.HEADER + "'");
        }
        List<Event> events = new ArrayList<>(lines.size());
        for (int i = 1; i < lines.size(); i++) {
            events.add(next(file + ":" + (i + 1), lines.get(i), machine, events));
        }
        return new MachineLog(events, missing);
    }

    private static Event next(String where, String line, int machine, List<Event> before) {
        Event event;
        try {
            event = EventCsv.parse(line);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(where + ": " + e.getMessage(), e);
        }
        boolean later = before.isEmpty()
                || event.timeNanos() >= before.get(before.size() - 1).timeNanos();
        if (event.machine() != machine || event.number() != before.size() + 1 || !later) {
            throw new IllegalArgumentException("%s: expected event %d of machine %s here"
                    .formatted(where, before.size() + 1, MachineNames.name(machine)));
        }
        return event;
    }
}
