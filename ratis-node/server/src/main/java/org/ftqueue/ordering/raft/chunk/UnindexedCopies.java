package org.ftqueue.ordering.raft.chunk;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.raft.chunk.ChunkFormat.Entry;

/**
 * Looks for chunks where the index is blind: in files that the start did not find, or could not read in full. Changes nothing.
 * Thread-safe.
 *
 * @param partlyIndexed whether a file of the index may have further chunks
 */
record UnindexedCopies(ChunkDisk disk, ChunkIndex index, LongPredicate partlyIndexed) {

    /** Passes on each intact copy of a wanted chunk, and returns the errors that it met. Blocks as long as the disk does. */
    List<IOException> collect(Predicate<ChunkName> wanted, BiConsumer<ChunkName, byte[]> found) {
        List<IOException> errors = new ArrayList<>();
        Set<Long> indexed =
                index.files().stream().map(ChunkIndex.FileUse::number).collect(Collectors.toSet());
        try {
            for (long file : disk.files()) {
                if (!indexed.contains(file) || partlyIndexed.test(file)) {
                    collectIn(file, wanted, found).ifPresent(errors::add);
                }
            }
        } catch (IOException e) {
            errors.add(e);
        }
        return errors;
    }

    private Optional<IOException> collectIn(
            long file, Predicate<ChunkName> wanted, BiConsumer<ChunkName, byte[]> found) {
        ReadableParts parts = new ReadableParts(disk, file);
        try {
            long size = disk.size(file);
            Optional<List<Entry>> table = ChunkFormat.readTable(parts, size);
            for (Entry entry : table.isPresent() ? table.get() : ChunkFormat.scan(parts, size)) {
                if (wanted.test(entry.name())) {
                    byte[] bytes = parts.read(entry.offset(), entry.name().length());
                    if (entry.name().matches(bytes)) {
                        found.accept(entry.name(), bytes);
                    }
                }
            }
            return Optional.ofNullable(parts.error());
        } catch (IOException e) {
            return Optional.of(e);
        }
    }
}
