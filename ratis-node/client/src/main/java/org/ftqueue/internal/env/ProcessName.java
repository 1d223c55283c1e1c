package org.ftqueue.internal.env;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Names this process for people who look at a cluster. Thread-safe. */
public final class ProcessName {
    private static final int LONGEST_HOST = 100;
    private static final String HOST = cut(lookUpHost());
    private static final String NAME = HOST + ":" + ProcessHandle.current().pid();

    private ProcessName() {}

    /** Returns {@code HOST:PID}. Except on Linux, the first call may wait for the name service. */
    public static String get() {
        return NAME;
    }

    /** Returns the part {@code HOST} of {@link #get}. */
    public static String host() {
        return HOST;
    }

    private static String cut(String host) {
        return host.substring(0, Math.min(host.length(), LONGEST_HOST));
    }

    private static String lookUpHost() {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
        } catch (IOException notLinux) {
            try {
                return InetAddress.getLocalHost().getHostName();
            } catch (UnknownHostException unresolved) {
                return "localhost";
            }
        }
    }
}
