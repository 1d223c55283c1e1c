package org.ftqueue.ordering.raft.disk;

import java.io.IOException;
import java.nio.file.Path;

/** A file does not hold what was written to it. The message is one line: which file, where in it, what is wrong. */
public final class DamagedFileException extends IOException {
    private static final long serialVersionUID = 1L;

    private final transient Path file;
    private final long position;

    private DamagedFileException(Path file, long position, String message) {
        super(message);
        this.file = file;
        this.position = position;
    }

    /** @param position the first byte of what is wrong, counted from 0 */
    public static DamagedFileException at(Path file, long position, String what) {
        return new DamagedFileException(file, position, file + " is damaged at byte " + position + ": " + what);
    }

    public static DamagedFileException missing(Path file, String what) {
        return new DamagedFileException(file, 0, file + " is missing: " + what);
    }

    public Path file() {
        return file;
    }

    /** 0 if the whole file is concerned. */
    public long position() {
        return position;
    }
}
