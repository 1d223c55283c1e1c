package org.ftqueue.shell.command.queue;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Finds lines of a file that become items but were probably not meant as items. Warns once for each cause. For one thread. */
final class SuspectLines {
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
        if (line == 1 && opensJson(new String(item, StandardCharsets.UTF_8).strip())) {
            untold.add(source + " looks like JSON that spans several lines, but each line becomes an item;"
                    + " jq -c writes one value on each line");
        }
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
