package org.ftqueue.env;

import java.io.FileNotFoundException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/** Says what went wrong in one line. If it was a file, the line names it, whatever it was needed for. */
public final class FileErrors {
    private FileErrors() {}

    /** Returns whether the system's message says so. Java gives no error number, so a translated message is not recognised. */
    public static boolean isDiskFull(Throwable failure) {
        return line(failure).contains("No space left on device");
    }

    /** As {@link #isDiskFull}, for a file system that accepts no writes. */
    public static boolean isReadOnly(Throwable failure) {
        return line(failure).contains("Read-only file system");
    }

    public static String line(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof AccessDeniedException denied) {
                return denied.getFile() + ": permission denied";
            }
            if (cause instanceof NoSuchFileException missing) {
                return missing.getFile() + ": no such file or directory";
            }
            if (cause instanceof FileSystemException || cause instanceof FileNotFoundException) {
                return cause.getMessage();
            }
        }
        return failure.getMessage() == null ? failure.toString() : failure.getMessage();
    }
}
