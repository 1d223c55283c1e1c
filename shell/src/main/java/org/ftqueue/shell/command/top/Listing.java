package org.ftqueue.shell.command.top;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.wire.queue.ManagementOps;
import org.ftqueue.shell.environment.QueuePages;

/**
 * Lists queues a bounded number at a time and goes on where it stopped, so that a look at a hundred thousand of them
 * costs no more than one at ten thousand. Reads what one node has, outside the order; nothing is written to the log. For one thread.
 */
final class Listing implements AutoCloseable {
    private static final int PAGES_A_LOOK = 10;
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    private final QueueTable table = new QueueTable();
    private Optional<NodeAddress> connected = Optional.empty();
    private Optional<FtqClient> client = Optional.empty();

    private QueuePages listing = new QueuePages("*");
    private long roundStartedNanos;
    private OptionalLong roundMillis = OptionalLong.empty();

    /**
     * Takes over what a node has now. That it does not answer is no failure; the rows stay as they were.
     *
     * @return whether items came or went since the queues were listed before
     */
    boolean goOn(NodeAddress node) throws InterruptedException {
        connect(node);
        boolean changed = false;
        long enoughNanos = System.nanoTime() + PATIENCE.toNanos();
        try {
            for (int pages = 0; pages < PAGES_A_LOOK && System.nanoTime() < enoughNanos; pages++) {
                QueueDetails.Page page = ask();
                int afterId = listing.query().afterId();
                long nanos = System.nanoTime();
                changed |= table.observe(afterId, ListedQueues.of(page), nanos);
                if (afterId == 0) {
                    roundStartedNanos = nanos;
                }
                listing.advance(page);
                if (!listing.hasMore()) {
                    listing = new QueuePages("*");
                    roundMillis = OptionalLong.of(TimeUnit.NANOSECONDS.toMillis(nanos - roundStartedNanos));
                    break;
                }
            }
        } catch (ExecutionException | TimeoutException | RuntimeException later) {
            // What could not be listed now is listed at the next look.
        }
        return changed;
    }

    private QueueDetails.Page ask() throws InterruptedException, ExecutionException, TimeoutException {
        Outcome outcome = client.orElseThrow()
                .staleRead(new Query.DescribeAll(listing.query()))
                .get(2 * PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
                .outcome();
        if (outcome instanceof Outcome.Applied applied) {
            return ManagementOps.DESCRIBE_ALL.decodeReply(applied.reply());
        }
        throw new TimeoutException("no page");
    }

    private void connect(NodeAddress node) {
        if (connected.equals(Optional.of(node))) {
            return;
        }
        client.ifPresent(FtqClient::abort);
        client = Optional.of(FtqClient.connect(
                ClientOptions.of(List.of(node)).withDeadline(PATIENCE).withFollowLeader(false)));
        connected = Optional.of(node);
    }

    /** Another cluster: nothing that was seen is true of it. */
    void forget() {
        table.clear();
        listing = new QueuePages("*");
    }

    List<QueueRow> rows() {
        return table.rows();
    }

    /** How long it took to list all queues once; empty until that was done. */
    OptionalLong roundMillis() {
        return roundMillis;
    }

    @Override
    public void close() {
        client.ifPresent(FtqClient::abort);
    }
}
