package org.ftqueue.it.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** The ports in the configuration file of a cluster, a group or a run of data centres. */
public final class ConfigPorts {
    private static final Pattern PORT = Pattern.compile("\\b(raft|binary|grpc|line|http|sqs|port): \\d+");

    private ConfigPorts() {}

    /** Writes ports that are free now in the place of all that are there, and leaves the rest as it is. */
    public static void renew(Path file) throws IOException {
        String text = Files.readString(file);
        Files.writeString(
                file,
                PORT.matcher(text)
                        .replaceAll(
                                port -> port.group(1) + ": " + FreePorts.take(1).remove()));
    }
}
