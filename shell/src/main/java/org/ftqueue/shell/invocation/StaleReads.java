package org.ftqueue.shell.invocation;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.client.Answer;
import org.ftqueue.client.FtqClient;

/** Repeats a query at the connected node while a command waits for something else. It adds nothing to the log. For one thread. */
public final class StaleReads {
    private final FtqClient client;
    private final Query query;
    private CompletableFuture<Answer> read;

    /** Sends the first read. */
    public StaleReads(FtqClient client, Query query) {
        this.client = client;
        this.query = query;
        this.read = client.staleRead(query);
    }

    /** Returns the last reply and asks again; never blocks. Empty while there is no answer, and for a failure, which the wait reports. */
    public Optional<byte[]> poll() {
        if (!read.isDone()) {
            return Optional.empty();
        }
        CompletableFuture<Answer> last = read;
        read = client.staleRead(query);
        return !last.isCompletedExceptionally() && last.join().outcome() instanceof Outcome.Applied applied
                ? Optional.of(applied.reply())
                : Optional.empty();
    }
}
