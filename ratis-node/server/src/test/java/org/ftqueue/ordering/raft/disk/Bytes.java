package org.ftqueue.ordering.raft.disk;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;

/** Damages files where they are: writing thousands of them anew would wait for the disk each time. */
final class Bytes {
    private Bytes() {}

    /** Turns over some bits of one byte; doing it again heals it. */
    static void flip(Path file, long at, int bits) throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.seek(at);
            int good = bytes.read();
            bytes.seek(at);
            bytes.write(good ^ bits);
        }
    }

    /** Ends the file here, or after this many bytes with zeros behind what it had. */
    static void resize(Path file, long length) throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.setLength(length);
        }
    }
}
