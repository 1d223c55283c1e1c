package org.ftqueue.spring;

import java.io.IOException;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/** Converts jobs to and from JSON. A bean of this type replaces the conversion by Jackson. Must be thread-safe. */
public interface FtqJson {
    /** Returns the JSON of a job. */
    byte[] write(Object job) throws IOException;

    /** Reads a job of the declared type. Null, or any exception, makes the item a dead letter. */
    @Nullable
    Object read(byte[] json, Type type) throws IOException;
}
