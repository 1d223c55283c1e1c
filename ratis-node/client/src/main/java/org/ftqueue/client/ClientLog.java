package org.ftqueue.client;

import java.lang.System.Logger.Level;

/** Reports failures that no caller hears of. The logger is looked up late, since that starts the JDK's logging. Thread-safe. */
final class ClientLog {
    private ClientLog() {}

    static void warn(String line) {
        System.getLogger(FtqClient.class.getName()).log(Level.WARNING, line);
    }
}
