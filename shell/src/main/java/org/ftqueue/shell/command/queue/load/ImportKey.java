package org.ftqueue.shell.command.queue.load;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.render.Fitting;
import org.ftqueue.text.ShellWord;

/**
 * Records in the cluster which steps of an import are stored, and keeps each from being stored twice, also by two processes at once.
 *
 * <p>A marker is a deduplication key of a second queue, which is always empty. A step pushes an item with the key to that queue, and
 * pops it, in the transaction that has its records. If the queue remembers the key, the pop finds nothing, which rejects the whole
 * transaction. See decision 36. For one thread; methods block.
 */
final class ImportKey {
    private static final String SUFFIX = ".import-keys";
    private static final long REMEMBERED_MILLIS = Duration.ofDays(7).toMillis();
    private static final int CUT_LABEL_CHARS = 60;
    private static final int HASH_BYTES = 16;

    private final Operations operations;
    private final Label key;
    private final Label markers;
    private final Label missingBatch = Label.of(UUID.randomUUID().toString());

    /** The marker that says that the key is in use, for whichever file. */
    private final String ofKey;

    /** The start of the markers of steps. */
    private final String ofFile;

    /**
     * @param queueId a queue that is destroyed and created again has none of the records, and has another id
     * @param records the fingerprint of all records
     */
    ImportKey(Operations operations, Label queue, int queueId, Label key, Fingerprint records) {
        this.operations = operations;
        this.key = key;
        // Queues with long labels may share one, since a marker has the id.
        boolean fits = queue.utf8().length + SUFFIX.length() <= Label.MAX_BYTES;
        this.markers = Label.of((fits ? queue.toString() : Fitting.cut(queue.toString(), CUT_LABEL_CHARS)) + SUFFIX);
        this.ofKey = queueId + ":" + HexFormat.of().formatHex(sha256().digest(key.utf8()), 0, HASH_BYTES);
        this.ofFile = ofKey + ":" + HexFormat.of().formatHex(records.bytes()) + ":";
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }

    /** Creates the queue of the markers, unless it exists. Throws a {@link Failure} if it cannot serve. */
    void prepare() {
        try {
            operations.changeAnew(new QueueCommand.Create(markers));
            if (operations
                            .readNow(new QueueCommand.Query.Size(QueueRef.of(markers)))
                            .number()
                    > 0) {
                throw unusable();
            }
        } catch (Failure failure) {
            throw failure.isRejected(Reason.ACCESS_DENIED)
                    ? failure.because(failure.getMessage() + "; --key needs push and take on the queue '" + markers
                            + "', and manage to create it")
                    : failure;
        }
    }

    /** Returns the failure for a queue of markers that has items, or delivers none. */
    Failure unusable() {
        return new Failure(
                ExitCode.REJECTED,
                "--key needs the queue '" + markers
                        + "' to be empty, not paused and without limits; see 'ftq queue show "
                        + ShellWord.line(List.of(markers.toString())) + "'");
    }

    /** Returns whether the key was used for other records. */
    boolean isOfOtherFile() {
        return has(ofKey) && !has(ofFile + 0);
    }

    /** Returns the failure for {@link #isOfOtherFile}. */
    Failure otherFile() {
        return new Failure(
                ExitCode.REJECTED,
                "the key '" + key
                        + "' was used for a file with other records; repeat that import with the unchanged file, or use a new key");
    }

    /** Returns the operations that mark a step, and reject its transaction with {@code QUEUE_EMPTY} if any step began at this record. */
    List<QueueCommand> guard(long first, int count) {
        List<String> names = new ArrayList<>(List.of(ofFile + first, ofFile + first + "+" + count));
        if (first == 0) {
            names.add(ofKey);
        }
        List<QueueCommand> guard = new ArrayList<>();
        for (String name : names) {
            guard.add(push(name, PushOptions.NONE));
            guard.add(new QueueCommand.Pop(QueueRef.of(markers), 1, true));
        }
        return guard;
    }

    /** Returns the size of the stored step that begins at this record, or 0 if there is none. It is the largest, or was halved from it. */
    int storedAt(long first, int largest) {
        if (!has(ofFile + first)) {
            return 0;
        }
        for (int count = largest; count > 0; count /= 2) {
            if (has(ofFile + first + "+" + count)) {
                return count;
            }
        }
        throw new Failure(
                ExitCode.REJECTED,
                "the key '" + key + "' is expiring, so it is unknown which further records are stored");
    }

    /** No query reads a key. A push into a missing batch changes nothing, and is rejected unless it is a duplicate. */
    private boolean has(String marker) {
        try {
            return operations
                            .changeAnew(push(marker, PushOptions.NONE.inBatch(missingBatch)))
                            .number()
                    == QueueCommand.STORED_BEFORE;
        } catch (Failure failure) {
            if (failure.isRejected(Reason.NO_SUCH_BATCH) || failure.isRejected(Reason.NO_SUCH_QUEUE)) {
                return false;
            }
            throw failure;
        }
    }

    private Push push(String marker, PushOptions options) {
        return new Push(
                QueueRef.of(markers), List.of(Item.of(0)), options.onceFor(Label.of(marker), REMEMBERED_MILLIS));
    }
}
