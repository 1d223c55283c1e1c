package org.ftqueue.shell.invocation;

import java.util.List;
import java.util.function.Consumer;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Reason;
import org.ftqueue.shell.environment.Failure;

/** Cuts a list of item ids into requests that the cluster accepts. Thread-safe. */
public final class IdSteps {
    private IdSteps() {}

    /**
     * Sends the ids in their order until the queue is full. A request is applied whole or not at all, so one that exceeds a limit is
     * sent again in halves; otherwise a queue that holds less than one request would never get an item.
     *
     * @param send blocks until its request is answered
     * @throws Failure of the first request that fails otherwise, or of the first id that does not fit
     */
    public static <T> void sendUntilFull(List<T> ids, Consumer<List<T>> send) {
        int most = QueueCommand.MAX_IDS;
        int sent = 0;
        while (sent < ids.size()) {
            List<T> step = ids.subList(sent, Math.min(ids.size(), sent + most));
            try {
                send.accept(step);
                sent += step.size();
            } catch (Failure failure) {
                if (step.size() == 1 || !failure.isRejected(Reason.LIMIT_EXCEEDED)) {
                    throw failure;
                }
                most = step.size() / 2;
            }
        }
    }
}
