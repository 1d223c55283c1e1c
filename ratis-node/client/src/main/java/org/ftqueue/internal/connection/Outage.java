package org.ftqueue.internal.connection;

import java.util.function.Consumer;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.env.EventThread;

/**
 * Decides what the watchers of inboxes are told while the cluster does not serve them.
 *
 * <p>A node without a leader accepts connections, so a new connection does not end an outage. An outage begins with
 * one {@code disconnected}, has at most one {@code noLeader}, and ends with one {@code connected}, however many nodes the
 * client tries in between. Confined to the client's thread.
 */
final class Outage {
    /** Longer than an election takes, so that a change of leader is not reported as a lost quorum. */
    private static final long LEADERLESS_MILLIS = 3_000;

    private final Route route;
    private final EventThread thread;
    private final Consumer<Consumer<InboxWatches.Watcher>> tellAll;
    private EventThread.Timer timer = () -> {};
    private Leader leader = Leader.KNOWN;
    private boolean lossTold;

    private enum Leader {
        KNOWN,
        /** The timer runs. */
        AWAITED,
        /** The timer has expired, and the next node without a leader is reported. */
        OVERDUE,
        REPORTED
    }

    /** @param tellAll applies a notice to every watcher */
    Outage(Route route, EventThread thread, Consumer<Consumer<InboxWatches.Watcher>> tellAll) {
        this.route = route;
        this.thread = thread;
        this.tellAll = tellAll;
    }

    /** Notes that the connection is gone. */
    void lost() {
        if (!route.isMoving() && !lossTold) {
            lossTold = true;
            tellAll.accept(InboxWatches.Watcher::disconnected);
        }
    }

    /** Notes that the connected node has said who leads, or that it knows no leader. Only while the route is ready. */
    void ready() {
        if (route.isLed()) {
            served();
        } else if (leader == Leader.KNOWN) {
            leader = Leader.AWAITED;
            timer = thread.schedule(LEADERLESS_MILLIS, this::tryAnotherNode);
        } else if (leader == Leader.OVERDUE && lossTold) {
            leader = Leader.REPORTED;
            tellAll.accept(InboxWatches.Watcher::noLeader);
        }
    }

    /** The node may only be cut off from the others. */
    private void tryAnotherNode() {
        if (route.isLed()) {
            served();
            return;
        }
        leader = Leader.OVERDUE;
        if (route.isReady()) {
            route.leave("the node knows no leader");
        }
    }

    private void served() {
        boolean told = lossTold;
        forget();
        if (told) {
            NodeAddress node = route.address();
            tellAll.accept(watcher -> watcher.connected(node));
        }
    }

    /** Ends the outage without a notice, because no watcher is left. */
    void forget() {
        timer.cancel();
        leader = Leader.KNOWN;
        lossTold = false;
    }
}
