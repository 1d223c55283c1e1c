package org.ftqueue.it.check.work;

import java.util.List;
import java.util.Objects;
import org.ftqueue.api.Reason;
import org.ftqueue.it.check.ClientEvent;
import org.ftqueue.it.check.Ending;
import org.ftqueue.it.check.Result;

/** One operation of a worker, or of who has work for one. */
public record WorkEvent(int client, long id, long invoked, WorkOperation operation, Ending ending)
        implements ClientEvent {

    public WorkEvent {
        Objects.requireNonNull(operation, "operation");
        Objects.requireNonNull(ending, "ending");
    }

    @Override
    public boolean isCommand() {
        return !(operation instanceof WorkOperation.Read);
    }

    /** It happened for certain. */
    public boolean isApplied() {
        return ending instanceof Ending.Answered answered && !(answered.result() instanceof Result.Rejected);
    }

    /** Returns whether the cluster decided against it for this reason, at a position of the order. */
    public boolean isRejected(Reason reason) {
        return isAnswered() && answer().result().equals(new Result.Rejected(reason));
    }

    /** Its steps of one kind, in their order. */
    public <T extends WorkOperation> List<T> steps(Class<T> kind) {
        return operation.steps().filter(kind::isInstance).map(kind::cast).toList();
    }

    /** When the answer came, of an event that {@link #isAnswered()}. */
    public long returned() {
        return answer().returned();
    }

    /** The items that it gave out. */
    public List<Result.Delivery> given() {
        return ending instanceof Ending.Answered answered && answered.result() instanceof Result.Given given
                ? given.deliveries()
                : List.of();
    }

    /** How many items a purge threw away, or were ready after a push; 0 if it was not applied. */
    public long number() {
        if (ending instanceof Ending.Answered answered && answered.result() instanceof Result.Stored stored) {
            return stored.ready();
        }
        return ending instanceof Ending.Answered answered && answered.result() instanceof Result.Number number
                ? number.value()
                : 0;
    }

    /** {@code c1#3 ack 1-0-1 = 0 @8-0}, as messages name it. */
    @Override
    public String toString() {
        return "c" + client + "#" + id + " " + operation + " = " + ending;
    }
}
