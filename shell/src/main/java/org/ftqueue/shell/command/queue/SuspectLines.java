package org.ftqueue.shell.command.queue;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Finds lines of a file that become items but were probably not meant as items. Warns once for each cause. For one thread. */
final class SuspectLines {
    private static final int MOST_COLUMNS = 1_000;

    private final String source;
    private final List<String> untold = new ArrayList<>();
    private boolean sawEmpty;

    /** @param source the file as messages name it */
    SuspectLines(String source) {
        this.source = source;
    }

    /** Returns whether the line is empty or has only white space. */
    static boolean isEmpty(byte[] line) {
        if (line.length > 0 && line[0] > ' ') {
            return false;
        }
        return new String(line, StandardCharsets.UTF_8)
                .chars()
                .allMatch(c -> Character.isWhitespace(c) || Character.isSpaceChar(c));
    }

    /** Examines an item and the number of its line, from 1. */
    void examine(byte[] item, long line) {
        if (!sawEmpty && isEmpty(item)) {
            sawEmpty = true;
            untold.add(source + ", line " + line + ": is " + (item.length == 0 ? "empty" : "blank")
                    + "; such lines become items, unless you add --skip-empty");
        }
        if (line == 1) {
            examineFirst(new String(item, StandardCharsets.UTF_8).strip());
        }
    }

    /** Notes that a pipe has ended in the middle of a line. */
    void cutOff() {
        untold.add(source + " ends without a line end; if its writer has died, the last item is incomplete");
    }

    private void examineFirst(String line) {
        if (line.matches("(?s)\\{(\"items\":\\[\\{)?\"id\":\"[0-9]+-[0-9a-f.]+\",\"item(Base64)?\":.*")) {
            untold.add(
                    source
                            + " looks like an export or a listing of items, but each line becomes one body; 'ftq queue import' loads the items with their groups and attributes");
        } else if (opensJson(line)) {
            untold.add(source + " looks like JSON that spans several lines, but each line becomes an item;"
                    + " jq -c writes one value on each line");
        } else if (isCsvHeader(line)) {
            untold.add(
                    source
                            + " seems to begin with a CSV header, which becomes an item too; 'ftq queue import' reads CSV, with --rows for any columns");
        }
    }

    /** A comma with a space is more often prose, so it counts only in a file that is named as CSV. */
    private boolean isCsvHeader(String line) {
        boolean named = source.toLowerCase(Locale.ROOT).matches("(?s).*\\.[ct]sv");
        String[] names = line.split(named ? "[,;\t] ?" : "[,;\t]", MOST_COLUMNS);
        return (named || names.length > 1)
                && Stream.of(names).allMatch(name -> name.matches("\"?\\p{L}[\\p{L}0-9_. -]{1,40}\"?"));
    }

    private static boolean opensJson(String line) {
        return line.matches("[\\[{ ]+")
                || (line.startsWith("[{\"") && line.endsWith(","))
                || (line.startsWith("{\"") && (line.endsWith(",") || line.endsWith("[")));
    }

    /** Gives the warnings that were found since the last call to the listener. */
    void warn(Consumer<String> listener) {
        untold.forEach(listener);
        untold.clear();
    }
}
