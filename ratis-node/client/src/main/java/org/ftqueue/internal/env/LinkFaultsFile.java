package org.ftqueue.internal.env;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ftqueue.api.HostAndPort;

/**
 * The {@link FollowedFile} that tells one process which of its links to other nodes are cut or slow on purpose. It has a line for each
 * address: {@code 127.0.0.1:7101 cut}, or {@code 127.0.0.1:7101 200} for so many milliseconds.
 */
public record LinkFaultsFile(Path path) {

    /** What holds, or will hold once a pending change is taken over; nothing if there is no file. */
    public Map<HostAndPort, LinkFault> read() throws IOException {
        return parse(lines().read());
    }

    Map<HostAndPort, LinkFault> parse(List<String> lines) throws IOException {
        Map<HostAndPort, LinkFault> faults = new LinkedHashMap<>();
        for (String line : lines) {
            int blank = line.indexOf(' ');
            try {
                faults.put(HostAndPort.parse(line.substring(0, blank)), LinkFault.parse(line.substring(blank + 1)));
            } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
                throw new IOException(path + ": '" + line + "' does not look like '127.0.0.1:7101 cut'", e);
            }
        }
        return faults;
    }

    /** Changes what holds, as soon as the process takes it over. */
    public void write(Map<HostAndPort, LinkFault> faults) throws IOException {
        lines().write(faults.entrySet().stream()
                .map(fault -> fault.getKey() + " " + fault.getValue())
                .toList());
    }

    /** Whether a change was not taken over yet. */
    public boolean isPending() {
        return lines().isPending();
    }

    FollowedFile lines() {
        return new FollowedFile(path);
    }
}
