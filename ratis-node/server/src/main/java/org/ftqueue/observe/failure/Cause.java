package org.ftqueue.observe.failure;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.text.FailureCause;
import org.ftqueue.wire.TaskName;

/**
 * The task and the cause that the jobs of one {@link FailureGroup} share.
 *
 * @param task empty if the body is not in the format of tasks
 * @param text the reason of the last failure, without its numbers and ids
 */
public record Cause(Optional<String> task, String text) {
    /** Bytes of each body that a listing must have for {@link #of}. */
    public static final int BODY_BYTES = TaskName.SEARCHED_BYTES;

    private static final int ID_BYTES = 6;

    /** Returns the cause of a listed job. A dead letter from below level 3 has no failure. */
    public static Cause of(QueuedItem job) {
        return new Cause(
                Optional.of(TaskName.of(job.body())).filter(name -> !name.isEmpty()),
                job.failure().map(failure -> FailureCause.of(failure.reason())).orElse("no failure is recorded"));
    }

    /**
     * Returns an {@link #id} that a user has given, in lower case.
     *
     * @throws IllegalArgumentException if the text does not have the form of one
     */
    public static String parseId(String text) {
        String id = text.strip().toLowerCase(Locale.ROOT);
        if (id.length() != 2 * ID_BYTES || !id.chars().allMatch(HexFormat::isHexDigit)) {
            throw new IllegalArgumentException(
                    "not the id of a cause; one looks like 5f0c2a9e41b7, and 'ftq queue failures' lists them");
        }
        return id;
    }

    /** Returns 12 hexadecimal digits that depend only on task and text, so that a later command can name this cause. */
    public String id() {
        String name = task.orElse("");
        byte[] both = (name.length() + ":" + name + text).getBytes(StandardCharsets.UTF_8);
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(both), 0, ID_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
