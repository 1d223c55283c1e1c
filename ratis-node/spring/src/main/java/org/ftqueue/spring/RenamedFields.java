package org.ftqueue.spring;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.ftqueue.wire.OneLine;
import org.jspecify.annotations.Nullable;

/**
 * Notices a field that a worker's type has renamed: one object of the body has a value that the job drops, and lacks a field that the
 * job leaves empty. It writes the job again and compares, so aliases and naming strategies need no knowledge here. Thread-safe.
 */
final class RenamedFields {
    private static final Log LOG = LogFactory.getLog(FtqWorker.class);
    private static final int LONGEST_NAME = 100;

    private final FtqJson json;
    private final String worker;
    private final boolean strict;
    private final AtomicBoolean warned = new AtomicBoolean();

    /** Two fields of one object. With {@code total}, the job has got nothing of the body. */
    private record Mismatch(String dropped, String empty, boolean total) {}

    /** Without {@code strict}, a job that has got some of its fields runs, since a producer may omit one field and add another. */
    RenamedFields(FtqJson json, String worker, boolean strict) {
        this.json = json;
        this.worker = worker;
        this.strict = strict;
    }

    /** Returns the job that was read from this body. Throws {@link IllegalArgumentException} if it must not run. */
    Object checked(byte[] body, Object job) {
        check("the body", body, job);
        return job;
    }

    /** The same for any stored JSON, which the subject names. */
    void check(String subject, byte[] body, Object job) {
        if (!(job instanceof String) && !(job instanceof byte[])) {
            compare(body, job).ifPresent(mismatch -> report(subject, mismatch));
        }
    }

    private void report(String subject, Mismatch mismatch) {
        String line = subject + " has the unknown field '" + mismatch.dropped() + "' and lacks '" + mismatch.empty()
                + "'; if that field was renamed, give it a @JsonAlias";
        if (strict || mismatch.total()) {
            throw new IllegalArgumentException(line);
        }
        if (!warned.getAndSet(true)) {
            LOG.warn(worker + ": " + line + ". Such jobs run, unless ftqueue.workers.strict-fields is set");
        }
    }

    private Optional<Mismatch> compare(byte[] body, Object job) {
        try {
            return compare(json.read(body, Object.class), json.read(json.write(job), Object.class), true);
        } catch (IOException | RuntimeException onlyReadable) {
            return Optional.empty();
        }
    }

    private static Optional<Mismatch> compare(@Nullable Object sent, @Nullable Object kept, boolean root) {
        if (sent instanceof List<?> before && kept instanceof List<?> after && before.size() == after.size()) {
            return IntStream.range(0, before.size())
                    .mapToObj(i -> compare(before.get(i), after.get(i), false))
                    .flatMap(Optional::stream)
                    .findFirst();
        }
        if (!(sent instanceof Map<?, ?> before) || !(kept instanceof Map<?, ?> after)) {
            return Optional.empty();
        }
        Optional<String> dropped = onlyIn(before, after, false);
        Optional<String> empty = onlyIn(after, before, true);
        if (dropped.isPresent() && empty.isPresent()) {
            boolean total = root
                    && after.entrySet().stream()
                            .allMatch(field -> !before.containsKey(field.getKey()) && isEmpty(field.getValue()));
            return Optional.of(new Mismatch(dropped.get(), empty.get(), total));
        }
        return before.entrySet().stream()
                .flatMap(field -> compare(field.getValue(), after.get(field.getKey()), false).stream())
                .findFirst();
    }

    /** Returns the name of the first field that the other object lacks, among the empty ones or among those with a value. */
    private static Optional<String> onlyIn(Map<?, ?> object, Map<?, ?> other, boolean empty) {
        return object.entrySet().stream()
                .filter(field -> !other.containsKey(field.getKey()) && isEmpty(field.getValue()) == empty)
                .map(field -> String.valueOf(field.getKey()))
                .map(name -> OneLine.of(name.substring(0, Math.min(name.length(), LONGEST_NAME))))
                .findFirst();
    }

    private static boolean isEmpty(@Nullable Object value) {
        return value == null || value.equals(false) || (value instanceof Number number && number.doubleValue() == 0);
    }
}
