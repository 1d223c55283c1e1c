package org.ftqueue.ordering.raft.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One file of the log: {@code log_FIRST-LAST} once it is closed, {@code log_inprogress_FIRST} while it is written.
 *
 * @param first index of its first entry
 * @param last  index of its last entry; empty while it is open
 */
public record SegmentFile(Path path, long first, OptionalLong last) {
    private static final Pattern CLOSED = Pattern.compile("log_(\\d{1,18})-(\\d{1,18})");
    private static final Pattern OPEN = Pattern.compile("log_inprogress_(\\d{1,18})");

    /** The segments in a directory, in the order of the log. */
    static List<SegmentFile> in(Path directory) throws IOException {
        return RaftDirectory.list(directory, "log_").stream()
                .flatMap(file -> of(file).stream())
                .sorted(Comparator.comparingLong(SegmentFile::first)
                        .thenComparingLong(segment -> segment.last().orElse(Long.MAX_VALUE)))
                .toList();
    }

    private static Optional<SegmentFile> of(Path file) {
        String name = file.getFileName().toString();
        Matcher closed = CLOSED.matcher(name);
        if (closed.matches()) {
            long last = Long.parseLong(closed.group(2));
            return Optional.of(new SegmentFile(file, Long.parseLong(closed.group(1)), OptionalLong.of(last)));
        }
        Matcher open = OPEN.matcher(name);
        return open.matches()
                ? Optional.of(new SegmentFile(file, Long.parseLong(open.group(1)), OptionalLong.empty()))
                : Optional.empty();
    }

    /** Cuts a segment to this length in bytes; on return that is on disk. */
    static void truncate(Path file, long length) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(length);
            channel.force(true);
        }
    }

    public boolean open() {
        return last.isEmpty();
    }
}
