package org.ftqueue.internal.connection;

import java.lang.System.Logger.Level;
import java.util.logging.ConsoleHandler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Reports failures that no caller hears of. The logger is looked up late, since that starts the JDK's logging. Thread-safe. */
public final class ClientLog {
    /** The logger of the client as a whole. */
    static final String CLIENT = "org.ftqueue.client.FtqClient";

    private static final Thread NO_HOOK = new Thread(() -> {}, "ftq-never-started");

    private final String name;

    ClientLog(Class<?> source) {
        this(source.getName());
    }

    public ClientLog(String name) {
        this.name = name;
    }

    public static void warn(String line) {
        new ClientLog(CLIENT).log(Level.WARNING, line);
    }

    public void log(Level level, String line) {
        log(level, line, null);
    }

    /** The JDK's logging removes its handlers when the JVM begins to exit. From then on, the line goes to standard error. */
    public void log(Level level, String line, @Nullable Throwable why) {
        System.getLogger(name).log(level, line, why);
        if (isExiting() && Logger.getLogger("").getHandlers().length == 0) {
            LogRecord record =
                    new LogRecord(java.util.logging.Level.parse(Integer.toString(level.getSeverity())), line);
            record.setSourceClassName(name);
            record.setThrown(why);
            new ConsoleHandler().publish(record);
        }
    }

    private static boolean isExiting() {
        try {
            Runtime.getRuntime().removeShutdownHook(NO_HOOK);
            return false;
        } catch (IllegalStateException exiting) {
            return true;
        }
    }
}
