package org.ftqueue.shell.repl;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.ftqueue.shell.render.Visible;
import org.jspecify.annotations.Nullable;

/** Standard error of a script's commands: each message that begins with {@code ftq: } gets the file and line. Thread-safe. */
public final class ScriptErrors extends PrintStream {
    private static final String PROGRAM = "ftq: ";

    private volatile String place = "";
    private volatile boolean reported;

    /** Writes to {@code err}. If that belongs to an outer script, a message names only the place in the inner one. */
    public ScriptErrors(PrintStream err) {
        super(err, true, StandardCharsets.UTF_8);
    }

    /** Sets the place for the following messages; empty for none. */
    void moveTo(String next) {
        place = Visible.line(next);
        reported = false;
    }

    /** Returns whether the current place has a name that no message has shown yet. */
    boolean isUnreported() {
        return !reported && !place.isEmpty();
    }

    @Override
    public void print(@Nullable String text) {
        if (text != null && text.startsWith(PROGRAM) && !place.isEmpty()) {
            reported = true;
            super.print(PROGRAM + place + ": " + text.substring(PROGRAM.length()));
        } else {
            super.print(text);
        }
    }
}
