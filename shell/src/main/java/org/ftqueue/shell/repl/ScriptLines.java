package org.ftqueue.shell.repl;

import java.util.Collections;
import java.util.Iterator;
import java.util.List;

/** Parses the lines of a script one by one, joins continued lines, and counts them. For one thread. */
final class ScriptLines {
    /**
     * A line with those that continue it.
     *
     * @param first its number, from 1
     * @param last the number of the last line that continues it
     */
    record Line(long first, long last, String text, List<Statement> statements) {}

    private final Iterator<String> lines;
    private final boolean joins;
    private final Grammar grammar;
    private long first;
    private long last;

    /** Reads from {@code lines}. Unless it {@code joins} them, each must be complete. */
    ScriptLines(Iterator<String> lines, boolean joins, Grammar grammar) {
        this.grammar = grammar;
        this.lines = lines;
        this.joins = joins;
    }

    /** Returns whether there is another line. Blocks on a pipe. */
    boolean hasNext() {
        return lines.hasNext();
    }

    Line next() throws LineSyntaxException {
        first = last + 1;
        StringBuilder text = new StringBuilder(lines.next());
        List<Statement> statements = LineParser.parse(text, joins ? lines : Collections.emptyIterator(), grammar);
        last = first + text.chars().filter(c -> c == '\n').count();
        return new Line(first, last, text.toString(), statements);
    }

    /** Returns the number of the line that {@link #next} has last returned or refused. */
    long number() {
        return first;
    }
}
