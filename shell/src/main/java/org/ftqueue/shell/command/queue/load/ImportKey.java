package org.ftqueue.shell.command.queue.load;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.render.Fitting;
import org.ftqueue.wire.ImportKeys;

/**
 * Records in the cluster which steps of an import are stored, and keeps each from being stored twice, also by two processes at once.
 *
 * <p>A marker is a deduplication key of a second queue, which is always empty. A step pushes an item with the key to that queue, and
 * pops it, in the transaction that has its records. If the queue remembers the key, the pop finds nothing, which rejects the whole
 * transaction. See decision 36. For one thread; methods block.
 */
final class ImportKey {

    private static final long REMEMBERED_MILLIS = Duration.ofDays(7).toMillis();
    private static final int CUT_LABEL_CHARS = 60;
    private static final int HASH_BYTES = 16;

    /** The units of the markers that tell the last stored record. No step is longer than the first, so its markers have no gaps. */
    private static final List<Integer> UNITS = List.of(10_000, 100, 1);

    private final Operations operations;
    private final Label key;
    private final Label markers;
    private final long skipped;
    private final Label missingBatch = Label.of(UUID.randomUUID().toString());

    /** The marker that says that the key is in use, for whichever file. */
    private final String ofKey;

    /** The start of the markers of steps. */
    private final String ofFile;

    /**
     * @param queueId a queue that is destroyed and created again has none of the records, and has another id
     * @param records the fingerprint of all records
     * @param skipped how many records of the file come before those
     */
    ImportKey(Operations operations, Label queue, int queueId, Label key, Fingerprint records, long skipped) {
        this.skipped = skipped;
        this.operations = operations;
        this.key = key;
        // Queues with long labels may share one, since a marker has the id.
        this.markers = ImportKeys.of(queue)
                .orElseGet(() -> Label.of(Fitting.cut(queue.toString(), CUT_LABEL_CHARS) + ImportKeys.SUFFIX));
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
                            + "', and declare to create it")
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
        Optional<Long> stored = storedAfter(skipped).or(() -> storedAfter(0));
        return new Failure(
                ExitCode.REJECTED,
                "the key '" + key + "' was used for a file with other records, of which "
                        + stored.map(count -> "the first " + count).orElse("some or all")
                        + " are stored, and a new key would store those again; repeat that import with the unchanged file"
                        + stored.map(count -> ", or load only the rest: remove the first " + count
                                        + " records from the unchanged file, then edit it, and use a new key")
                                .orElse(""));
    }

    /** Returns how far an import with this key has come in its file; empty if it skipped another number, or 0.6.0 began it. */
    private Optional<Long> storedAfter(long skip) {
        int span = UNITS.get(0);
        if (!has(progress(skip, span, 0))) {
            return Optional.empty();
        }
        long last = 0;
        while (has(progress(skip, span, last + span))) {
            last += span;
        }
        for (int unit : UNITS.subList(1, UNITS.size())) {
            long lowest = last;
            last += span - unit;
            while (last > lowest && !has(progress(skip, unit, last))) {
                last -= unit;
            }
            span = unit;
        }
        return Optional.of(skip + last + 1);
    }

    /** Returns the marker that says that a step has ended in the same unit as this record, for whichever file. */
    private String progress(long skip, int unit, long record) {
        return ofKey + "@" + skip + "/" + unit + ":" + record / unit;
    }

    /** Returns the operations that mark a step, and reject its transaction with {@code QUEUE_EMPTY} if any step began at this record. */
    List<QueueCommand> guard(long first, int count) {
        List<QueueCommand> guard = new ArrayList<>();
        mark(guard, Stream.of(ofFile + first));
        mark(
                guard,
                Stream.concat(
                        Stream.of(ofFile + first + "+" + count),
                        UNITS.stream().map(unit -> progress(skipped, unit, first + count - 1))));
        if (first == 0) {
            mark(guard, Stream.of(ofKey));
        }
        return guard;
    }

    /** Adds operations that set markers, and fail unless one of them is new. */
    private void mark(List<QueueCommand> guard, Stream<String> names) {
        List<Push> pushes = names.map(name -> push(name, PushOptions.NONE)).toList();
        guard.addAll(pushes);
        guard.add(new QueueCommand.Pop(QueueRef.of(markers), pushes.size(), true));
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
