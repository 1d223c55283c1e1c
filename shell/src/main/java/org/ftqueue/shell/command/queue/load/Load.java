package org.ftqueue.shell.command.queue.load;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectionDetail.RefusedStep;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.render.Progress;
import org.jspecify.annotations.Nullable;

/** Sends the steps of an import, one after the other, so that the stored records are always the start of the file. Used once. */
final class Load {
    private final Operations operations;
    private final Steps steps;
    private final @Nullable ImportKey key;
    private boolean asksAgain;
    private long position;
    private long storedBefore;
    private long duplicates;

    /**
     * @param key       null if the import has none
     * @param asksAgain whether {@code --request-id} names the first step
     */
    Load(Operations operations, Steps steps, @Nullable ImportKey key, boolean asksAgain) {
        this.operations = operations;
        this.steps = steps;
        this.key = key;
        this.asksAgain = asksAgain;
    }

    /** Blocks until all records are stored. Throws a {@link Failure} at the first that cannot be. */
    void run(Progress progress) {
        boolean catchesUp = true;
        for (int largest = steps.largest(); largest > 0; largest = steps.largest()) {

            int found = key != null && catchesUp ? key.storedAt(position, largest) : 0;
            int sent = found > 0 ? 0 : sendWhatFits(largest);
            if (key != null && found + sent == 0) {
                // Another process was faster, or the last request of a killed one has arrived.
                found = key.storedAt(position, largest);
                if (found == 0) {
                    throw key.isOfOtherFile() ? key.otherFile() : key.unusable();
                }
            }
            catchesUp = found > 0;
            storedBefore += found;
            position += found + sent;
            steps.advance(found + sent);
            progress.reached(position);
        }
    }

    /** Returns how many records were stored; 0 if the key's guard refused. Halves a step, since a queue may hold less than a whole one. */
    private int sendWhatFits(int largest) {
        for (int count = largest; ; count /= 2) {
            try {
                send(count);
                asksAgain = false;
                return count;
            } catch (Failure failure) {
                if (key != null && failure.isRejected(Reason.QUEUE_EMPTY)) {
                    return 0;
                }
                // The step that is asked for may have been a halved one.
                asksAgain &= failure.isRejected(Reason.REQUEST_ID_REUSED);
                if (count == 1 || !(asksAgain || failure.isRejected(Reason.LIMIT_EXCEEDED))) {
                    throw failure.detail(RefusedStep.class)
                            .map(step -> failure.because(
                                    String.valueOf(failure.getMessage()).replace(step.prefix(), "")))
                            .orElse(failure);
                }
            }
        }
    }

    private void send(int count) {
        List<QueueCommand> all = new ArrayList<>(key == null ? List.of() : key.guard(position, count));
        List<Push> pushes = steps.pushes(count);
        all.addAll(pushes);
        var transaction = new QueueCommand.Transaction(all);
        Operations.Done done = asksAgain ? operations.change(transaction) : operations.changeAnew(transaction);
        for (byte[] reply :
                QueueReplies.decodeReplies(done.applied().reply()).subList(all.size() - pushes.size(), all.size())) {
            duplicates += QueueReplies.decodeNumber(reply) == QueueCommand.STORED_BEFORE ? 1 : 0;
        }
    }

    /** Returns how many records are known to be stored, by this run or by others with its key. */
    long position() {
        return position;
    }

    /** Returns how many of them other runs have stored. */
    long storedBefore() {
        return storedBefore;
    }

    /** Returns how many of them added no item, since one with their unique key was waiting. */
    long duplicates() {
        return duplicates;
    }

    /** Returns the line of the first record that is not known to be stored, if it has been read. */
    Optional<Long> line() {
        return steps.line();
    }
}
