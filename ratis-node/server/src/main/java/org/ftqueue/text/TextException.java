package org.ftqueue.text;

import java.io.IOException;

/** A line that is invalid or too long. The message names file or stream, line and cause. */
public final class TextException extends IOException {
    private static final long serialVersionUID = 1L;

    private final long line;
    private final long column;
    private final String problem;

    TextException(String source, long line, long column, String problem) {
        super(source + ", line " + line + ": " + problem);
        this.line = line;
        this.column = column;
        this.problem = problem;
    }

    /** Returns the number of the line, from 1. */
    public long line() {
        return line;
    }

    /** Returns the position in the line, in UTF-16 units from 1. */
    public long column() {
        return column;
    }

    /** Returns the cause and the remedy. */
    public String problem() {
        return problem;
    }
}
