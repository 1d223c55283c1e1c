package org.ftqueue.lab.sequencer.net;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.ftqueue.internal.env.FollowedFile;

/**
 * The file that changes the datagram faults of a running member. Its one line has the components of {@link DatagramFaults} in their order,
 * such as {@code 0.1 0.0 0.0 5 20 BOTH 7}. Without a line, the member has the faults that it was started with.
 */
public record DatagramFaultsFile(Path path) {

    /** Returns the file through which changes reach the member. */
    public FollowedFile followed() {
        return new FollowedFile(path);
    }

    /** Returns the newest faults, also those of a pending change; empty if the file has none. */
    public Optional<DatagramFaults> read() throws IOException {
        return parse(followed().read());
    }

    /** Replaces the faults. Empty restores those of the member's start. */
    public void write(Optional<DatagramFaults> faults) throws IOException {
        followed().write(faults.map(DatagramFaultsFile::line).stream().toList());
    }

    /** Passes each change to {@code member} until the process ends, on a thread of its own. {@code member} returns when it is in force. */
    public void follow(DatagramFaults ofStart, Consumer<DatagramFaults> member) {
        followed().follow("datagram-faults", lines -> member.accept(parse(lines).orElse(ofStart)));
    }

    private static String line(DatagramFaults faults) {
        return faults.loss() + " " + faults.duplication() + " " + faults.reordering() + " " + faults.minDelayMillis()
                + " " + faults.maxDelayMillis() + " " + faults.direction() + " " + faults.seed();
    }

    private Optional<DatagramFaults> parse(List<String> lines) throws IOException {
        if (lines.isEmpty()) {
            return Optional.empty();
        }
        String[] words = lines.get(0).split(" ", -1);
        try {
            return Optional.of(new DatagramFaults(
                    Double.parseDouble(words[0]),
                    Double.parseDouble(words[1]),
                    Double.parseDouble(words[2]),
                    Integer.parseInt(words[3]),
                    Integer.parseInt(words[4]),
                    DatagramFaults.Direction.valueOf(words[5]),
                    Long.parseLong(words[6])));
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IOException(path + ": '" + lines.get(0) + "' does not look like '0.1 0.0 0.0 5 20 BOTH 7'", e);
        }
    }
}
