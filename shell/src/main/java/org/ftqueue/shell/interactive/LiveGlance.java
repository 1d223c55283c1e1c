package org.ftqueue.shell.interactive;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.targets.TargetView;

/**
 * Looks at the cluster once a second on a thread of its own. Reading what it saw never waits; that it saw nothing is
 * no failure.
 */
final class LiveGlance implements AutoCloseable {
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);
    private static final Duration PATIENCE = Duration.ofMillis(500);
    private static final Duration FOR_LISTING = Duration.ofSeconds(5);

    private final Supplier<ClusterChoice> choice;
    private final Consumer<ClusterSnapshot> looked;
    private final Object wake = new Object();
    private final Thread thread = new Thread(this::look, "ftq-glance");
    private volatile ClusterSnapshot latest;
    private volatile boolean closed;
    private boolean woken;
    private List<NodeAddress> connected = List.of();
    private Optional<FtqClient> client = Optional.empty();
    private long listedAt = -1;

    /**
     * @param choice  the cluster that a command would go to now; may throw as for a command
     * @param looked called by the thread that looks, after each time
     */
    LiveGlance(Supplier<ClusterChoice> choice, ClusterSnapshot first, Consumer<ClusterSnapshot> looked) {
        this.choice = choice;
        this.latest = first;
        this.looked = looked;
        thread.setDaemon(true);
    }

    void start() {
        thread.start();
    }

    ClusterSnapshot latest() {
        return latest;
    }

    /** Something was done that may show: look again at once. */
    void lookSoon() {
        synchronized (wake) {
            woken = true;
            wake.notifyAll();
        }
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }

    private void look() {
        try {
            while (!closed) {
                latest = glance();
                looked.accept(latest);
                pause();
            }
        } catch (InterruptedException left) {
            // nobody looks any more
        } finally {
            client.ifPresent(FtqClient::abort);
        }
    }

    private void pause() throws InterruptedException {
        synchronized (wake) {
            if (!woken) {
                wake.wait(BETWEEN_LOOKS.toMillis());
            }
            woken = false;
        }
    }

    private ClusterSnapshot glance() throws InterruptedException {
        try {
            ClusterChoice cluster = choice.get();
            TargetView view = ClusterSnapshot.view(cluster, PATIENCE);
            Words words = words(cluster, view.progress());
            return ClusterSnapshot.of(cluster, view).with(words.queues(), words.users());
        } catch (RuntimeException none) {
            // No cluster, or a file of it that cannot be read; a command would say why.
            return ClusterSnapshot.NO_CLUSTER;
        }
    }

    /** Lists again only if something was applied since: an idle shell is no load. */
    private Words words(ClusterChoice cluster, long progress) throws InterruptedException {
        List<NodeAddress> nodes = cluster.nodes();
        if (!nodes.equals(connected)) {
            client.ifPresent(FtqClient::abort);
            client = Optional.of(FtqClient.connect(
                    ClientOptions.of(nodes).withDeadline(PATIENCE).withFollowLeader(false)));
            connected = nodes;
            listedAt = -1;
        }
        Words before = new Words(latest.queues(), latest.users());
        if (progress < 0 || progress == listedAt) {
            return before;
        }
        try {
            List<ClusterSnapshot.Queue> queues = new ArrayList<>();
            Listings.queues(client.orElseThrow(), FOR_LISTING.toNanos(), queues::add);
            List<String> users =
                    cluster.hasIdentities() ? Listings.users(client.orElseThrow(), FOR_LISTING.toNanos()) : List.of();
            listedAt = progress;
            return new Words(queues, users);
        } catch (ExecutionException | TimeoutException | RuntimeException later) {
            return before;
        }
    }

    private record Words(List<ClusterSnapshot.Queue> queues, List<String> users) {}
}
