package org.ftqueue.lab.causal.log;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.ftqueue.env.DurableFiles;

/**
 * Which log of each peer its writes here came from, on disk beside the writes. A peer that comes with another one has lost
 * its own, and would give the numbers of its writes to others. Not safe for use by two threads.
 */
public final class PeerLogs {
    private static final String FILE = "peers";

    private final Path file;
    private final Map<Integer, Long> logs = new TreeMap<>();

    private PeerLogs(Path file) {
        this.file = file;
    }

    /** @throws LogException if what is there is not what {@link #remember} writes */
    static PeerLogs read(Path directory) throws IOException, LogException {
        PeerLogs peers = new PeerLogs(directory.resolve(FILE));
        if (Files.exists(peers.file)) {
            try {
                for (String line : Files.readAllLines(peers.file)) {
                    String[] words = line.split(" ");
                    peers.logs.put(Integer.parseInt(words[0]), Long.parseUnsignedLong(words[1], 16));
                }
            } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
                throw new LogException(
                        peers.file + " is damaged: each line must hold the id of a data centre and the id of its log;"
                                + " replace the file with a valid copy");
            }
        }
        return peers;
    }

    public Optional<Long> of(int peer) {
        return Optional.ofNullable(logs.get(peer));
    }

    /** It is on disk when this returns. */
    public void remember(int peer, long log) throws IOException {
        if (Long.valueOf(log).equals(logs.put(peer, log))) {
            return;
        }
        StringBuilder lines = new StringBuilder();
        logs.forEach((id, known) ->
                lines.append(id).append(' ').append(Long.toHexString(known)).append('\n'));
        DurableFiles.replace(
                file.resolveSibling(FILE + ".new"),
                file,
                out -> out.write(lines.toString().getBytes(StandardCharsets.UTF_8)));
    }
}
