package org.ftqueue.shell.repl;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.ftqueue.shell.render.ErrorLines;
import org.ftqueue.shell.render.Visible;
import org.jspecify.annotations.Nullable;

/** Standard error of a script's commands: each message of {@link ErrorLines} gets the file and line. Thread-safe. */
public final class ScriptErrors extends PrintStream {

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
        Optional<String> placed = text == null || place.isEmpty() ? Optional.empty() : ErrorLines.placed(text, place);
        if (placed.isPresent()) {
            reported = true;
        }
        super.print(placed.orElse(text));
    }
}
