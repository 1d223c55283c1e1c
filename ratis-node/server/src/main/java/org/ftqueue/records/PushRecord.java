package org.ftqueue.records;

import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;

/**
 * A job that a program asks to push.
 *
 * @param queue empty if the request names the queue elsewhere
 * @param item the body; not copied
 */
@SuppressWarnings("ArrayRecordComponent") // A body is large, and is not copied.
public record PushRecord(Optional<Label> queue, byte[] item, PushOptions options) {
    /** Returns the command that pushes it to this queue. */
    public QueueCommand.Push to(Label target) {
        return new QueueCommand.Push(QueueRef.of(target), List.of(item), options);
    }
}
