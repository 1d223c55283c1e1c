package org.ftqueue.spring;

import java.io.IOException;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.BiFunction;
import org.ftqueue.client.PermanentFailureException;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ParameterizedTypeReference;

/** Converts jobs to bodies and back: bytes and texts as they are, and everything else as JSON. */
record Bodies(FtqJson json) {
    byte[] write(Object job) {
        Objects.requireNonNull(job, "a job must not be null");
        if (job instanceof byte[] bytes) {
            return bytes.clone();
        }
        return job instanceof String text ? text.getBytes(StandardCharsets.UTF_8) : writeJson(job);
    }

    /** Returns the JSON text of a checkpoint's value, also of a text or of null. */
    String writeValue(@Nullable Object value) {
        return value == null ? "null" : new String(writeJson(value), StandardCharsets.UTF_8);
    }

    /** Throws {@link IllegalArgumentException} if the value with this name is not of the type. An earlier version may have stored it. */
    @SuppressWarnings("unchecked") // The mapper has read this type.
    <T> @Nullable T readValue(String name, String text, ParameterizedTypeReference<T> type) {
        String subject = "the value of '" + name + "'";
        byte[] stored = text.getBytes(StandardCharsets.UTF_8);
        T value;
        try {
            value = (T) json.read(stored, type.getType());
        } catch (IOException | RuntimeException e) {
            throw new IllegalArgumentException(
                    subject + " is not a valid " + type.getType().getTypeName() + ": " + e.getMessage(), e);
        }
        return value == null ? null : RenamedFields.checked(json, subject, stored, value);
    }

    private byte[] writeJson(Object job) {
        try {
            return json.write(job);
        } catch (IOException | RuntimeException e) {
            throw new IllegalArgumentException(
                    "cannot write a " + job.getClass().getName() + " as JSON: " + e.getMessage(), e);
        }
    }

    /**
     * Reads a job.
     *
     * @throws PermanentFailureException if the body is not well-formed
     * @throws IllegalArgumentException if it is JSON of another type or has a renamed field, which another version of the application may know
     */
    Object read(byte[] body, Type type) {
        Object job = read(
                body,
                type,
                (why, cause) -> !type.equals(String.class) && isWellFormed(body)
                        ? new IllegalArgumentException("the body " + why, cause)
                        : new PermanentFailureException("the body " + why, cause));
        return RenamedFields.checked(json, "the body", body, job);
    }

    private boolean isWellFormed(byte[] body) {
        try {
            json.read(body, Object.class);
            return true;
        } catch (IOException | RuntimeException malformed) {
            return false;
        }
    }

    /** Throws {@link IllegalArgumentException} if the result is not of this type. */
    Object readResult(byte[] result, Type type) {
        return read(result, type, (why, cause) -> new IllegalArgumentException("the result " + why, cause));
    }

    private Object read(byte[] body, Type type, BiFunction<String, Exception, RuntimeException> failure) {
        if (type.equals(byte[].class)) {
            return body;
        }
        try {
            return type.equals(String.class)
                    ? StandardCharsets.UTF_8
                            .newDecoder()
                            .decode(ByteBuffer.wrap(body))
                            .toString()
                    : Objects.requireNonNull(json.read(body, type), "it is null");
        } catch (IOException | RuntimeException e) {
            throw failure.apply("is not a valid " + type.getTypeName() + ": " + e.getMessage(), e);
        }
    }

    static IllegalArgumentException namesAClass() {
        return new IllegalArgumentException("a body must not name a class; use an enum or a named subtype");
    }
}
