package org.ftqueue.internal.env;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ftqueue.api.HostAndPort;

/**
 * The file that tells one process which of its links to other nodes are cut or slow on purpose. It has a line for each address:
 * {@code 127.0.0.1:7101 cut}, or {@code 127.0.0.1:7101 200} for so many milliseconds. A change stands beside it until the
 * process has taken it over, so that whoever makes it can tell when it is in force.
 */
public record LinkFaultsFile(Path path) {

    /** What holds, or will hold once a pending change is taken over; nothing if there is no file. */
    public Map<HostAndPort, LinkFault> read() throws IOException {
        // In this order: a change goes this way.
        return read(List.of(change(), begun(), path));
    }

    private Map<HostAndPort, LinkFault> read(List<Path> candidates) throws IOException {
        Map<HostAndPort, LinkFault> faults = new LinkedHashMap<>();
        for (String line : lines(candidates)) {
            int blank = line.indexOf(' ');
            try {
                faults.put(HostAndPort.parse(line.substring(0, blank)), LinkFault.parse(line.substring(blank + 1)));
            } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
                throw new IOException(path + ": '" + line + "' does not look like '127.0.0.1:7101 cut'", e);
            }
        }
        return faults;
    }

    private static List<String> lines(List<Path> candidates) throws IOException {
        for (Path candidate : candidates) {
            try {
                return Files.readAllLines(candidate);
            } catch (NoSuchFileException next) {
                // There is no change, or nothing was ever wrong.
            }
        }
        return List.of();
    }

    /** Changes what holds, as soon as the process takes it over. */
    public void write(Map<HostAndPort, LinkFault> faults) throws IOException {
        Path draft = beside(".draft");
        Files.write(
                draft,
                faults.entrySet().stream()
                        .map(fault -> fault.getKey() + " " + fault.getValue())
                        .toList());
        Files.move(draft, change(), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Whether a change was not taken over yet. */
    public boolean isPending() {
        return Files.exists(change()) || Files.exists(begun());
    }

    /** For the process that the file is for: what it is to do from now on. Changes made meanwhile stay pending. */
    Map<HostAndPort, LinkFault> begin() throws IOException {
        if (Files.exists(change())) {
            Files.move(change(), begun(), StandardCopyOption.ATOMIC_MOVE);
        }
        return read(List.of(begun()));
    }

    /** It does that now. */
    void takeOver() throws IOException {
        Files.move(begun(), path, StandardCopyOption.ATOMIC_MOVE);
    }

    private Path change() {
        return beside(".new");
    }

    /** A change that the process is taking over. */
    private Path begun() {
        return beside(".begun");
    }

    private Path beside(String ending) {
        return path.resolveSibling(path.getFileName() + ending);
    }
}
