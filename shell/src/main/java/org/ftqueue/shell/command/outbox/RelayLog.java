package org.ftqueue.shell.command.outbox;

import java.io.PrintStream;
import java.time.temporal.ChronoUnit;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.ftqueue.internal.tls.Secrets;
import org.ftqueue.outbox.relay.Relay;
import org.ftqueue.shell.render.ErrorLines;
import org.jspecify.annotations.Nullable;

/** Prints the relay's log on standard error until it is closed, one line for each event. Thread-safe. */
final class RelayLog extends Handler implements AutoCloseable {
    private final Logger logger = Logger.getLogger(Relay.LOGGER);
    private final ErrorLines errors;

    RelayLog(PrintStream err) {
        this.errors = new ErrorLines(err);
        logger.setUseParentHandlers(false);
        logger.addHandler(this);
    }

    /** Returns a message of the relay or a driver as one line, without secrets and names of exceptions. */
    static String line(@Nullable String message) {
        return Secrets.hide(String.valueOf(message)
                .replaceAll("\\b(?:java|org)\\.[\\w.]{1,100}Exception: ", "")
                .replaceAll("\\R\\s*", " "));
    }

    @Override
    public void publish(LogRecord event) {
        errors.remark(event.getInstant().truncatedTo(ChronoUnit.MILLIS) + " " + event.getLevel() + " "
                + line(event.getMessage()));
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
        logger.removeHandler(this);
    }
}
