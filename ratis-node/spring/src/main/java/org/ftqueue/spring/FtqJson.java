package org.ftqueue.spring;

import java.io.IOException;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/** Converts jobs to and from JSON. A bean of this type replaces the conversion by Jackson. Must be thread-safe. */
public interface FtqJson {
    /** Returns the JSON of a job. */
    byte[] write(Object job) throws IOException;

    /**
     * Reads a job of the declared type. After null or an exception, the job is retried if its body can be read as an {@code Object}.
     * Otherwise it becomes a dead letter at once.
     */
    @Nullable
    Object read(byte[] json, Type type) throws IOException;
}
