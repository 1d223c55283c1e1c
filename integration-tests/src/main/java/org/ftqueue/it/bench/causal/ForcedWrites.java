package org.ftqueue.it.bench.causal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.ftqueue.it.bench.Spread;

/** What the disk can do by itself: no put of one client is faster than one small write that is forced to it. */
final class ForcedWrites {
    private static final int BYTES = 100;
    private static final double SECONDS = 0.3;
    private static final double NANOS_PER_SECOND = 1e9;

    private final Path file;
    private final List<Double> rates = new ArrayList<>();

    /** @param directory on the disk; a file in it is left behind */
    ForcedWrites(Path directory) {
        file = directory.resolve("forced-writes");
    }

    void measure() throws IOException {
        try (FileChannel channel = FileChannel.open(
                file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
            long start = System.nanoTime();
            long elapsedNanos = 0;
            int writes = 0;
            while (elapsedNanos < SECONDS * NANOS_PER_SECOND) {
                channel.write(ByteBuffer.allocate(BYTES));
                channel.force(false);
                writes++;
                elapsedNanos = System.nanoTime() - start;
            }
            rates.add(writes * NANOS_PER_SECOND / elapsedNanos);
        }
    }

    @Override
    public String toString() {
        Spread all = Spread.of(rates);
        return String.format(
                Locale.ROOT,
                "The disk alone, %d bytes appended and forced, one after the other: %,.0f a second (%,.0f to %,.0f).",
                BYTES,
                all.median(),
                all.min(),
                all.max());
    }
}
