package org.ftqueue.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.env.DurableFiles;
import org.ftqueue.statemachine.BrokenState;
import org.ftqueue.statemachine.Replica;

/**
 * The file {@code halt.txt} of a data directory. A program reads only its first lines; the rest is for people.
 *
 * @param index of the entry that threw, or {@link BrokenState#NO_ENTRY}
 * @param ordered whether the node had ordered that entry as leader when it first halted there, so that nobody got its answers
 */
public record HaltFile(long index, boolean ordered) {
    /** The name of the file. */
    public static final String NAME = "halt.txt";

    private static final int HEAD_BYTES = 256;
    private static final Pattern HEAD = Pattern.compile("entry: (\\d{1,18})\nordered by this node: (yes|no)\n");

    /** Reads the file; empty if the directory has none. A file with other first lines has no entry. */
    public static Optional<HaltFile> in(Path directory) throws IOException {
        try (InputStream in = Files.newInputStream(directory.resolve(NAME))) {
            Matcher head = HEAD.matcher(new String(in.readNBytes(HEAD_BYTES), UTF_8));
            return Optional.of(
                    head.lookingAt()
                            ? new HaltFile(
                                    Long.parseLong(head.group(1)), head.group(2).equals("yes"))
                            : new HaltFile(BrokenState.NO_ENTRY, false));
        } catch (NoSuchFileException none) {
            return Optional.empty();
        }
    }

    /** Writes the file durably. Keeps an earlier file that proves more, since a restarted node has ordered nothing. */
    void write(Path directory, String report) throws IOException {
        if (in(directory).filter(this::yieldsTo).isEmpty()) {
            String head = index == BrokenState.NO_ENTRY
                    ? ""
                    : "entry: " + index + "\nordered by this node: " + (ordered ? "yes" : "no") + "\n";
            DurableFiles.replace(
                    directory.resolve(NAME + ".new"),
                    directory.resolve(NAME),
                    out -> out.write((head + report + "\n").getBytes(UTF_8)));
        }
    }

    private boolean yieldsTo(HaltFile earlier) {
        return index == BrokenState.NO_ENTRY
                ? earlier.index != BrokenState.NO_ENTRY
                : earlier.index == index && earlier.ordered;
    }

    /** Has the replica delete the directory's file as soon as it gets past the entry. Call it before the replica gets any. */
    static void deleteWhenPassed(Path directory, Replica replica) throws IOException {
        in(directory)
                .ifPresent(file -> replica.whenApplied(file.index, () -> {
                    try {
                        Files.deleteIfExists(directory.resolve(NAME));
                        DurableFiles.forceDirectory(directory);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                }));
    }
}
