package org.ftqueue.it.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Objects;
import java.util.SplittableRandom;

/** The content that a file had just before its first fsync. Immutable. */
public final class NewFile {
    static final int SECTOR_BYTES = 512;

    private final Path file;
    private final byte[] content;

    /** Reads a file whose writer stands still. Throws {@link IllegalStateException} if it is empty. */
    public NewFile(Path file) {
        this.file = file.toAbsolutePath();
        try {
            this.content = Files.readAllBytes(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (content.length == 0) {
            throw new IllegalStateException(file + " is empty, so there is no write to tear");
        }
    }

    /**
     * Writes and fsyncs the file as a disk may have it after a power cut: with its name and length, but with zeros in random sectors,
     * at least one. The node must be down.
     */
    public void storeTorn(SplittableRandom random) {
        byte[] torn = content.clone();
        int surelyLost = random.nextInt(torn.length) / SECTOR_BYTES * SECTOR_BYTES;
        double kept = random.nextDouble(0.3, 1);
        for (int at = 0; at < torn.length; at += SECTOR_BYTES) {
            if (at == surelyLost || random.nextDouble() >= kept) {
                Arrays.fill(torn, at, Math.min(torn.length, at + SECTOR_BYTES), (byte) 0);
            }
        }
        try {
            Files.createDirectories(Objects.requireNonNull(file.getParent()));
            Files.write(file, torn, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
