package org.ftqueue.internal.connection;

import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.NodeFrame;

/**
 * How requests get to what orders them, and answers back: over one connection to a Raft cluster, in datagrams to a
 * sequencer group. Confined to one thread, on which the listener is called too, but never from inside {@link #send}.
 */
public interface Route {

    /** What happens on the route. */
    interface Listener {
        /** Requests can be sent. */
        void ready();

        void answered(long correlation, Outcome outcome);

        /** The queue of this await may hold an item. */
        void itemReady(long correlation, long ticket);

        /** Something that was watched happened. */
        void pushed(NodeFrame frame);

        /** Nothing that was sent lacks an answer. */
        boolean quiet();

        /** What came together was handed over. */
        void burstEnded();

        /** Whatever lacks an answer will get none on this connection. */
        void lost();

        /** Whatever lacks an answer will get none at all, and no session is known any more. */
        void restarted(String why);

        /** The cluster has another id now. It may know the client's session, or have another one under the same id. */
        void replaced();

        /** Every node refuses this client, or is refused by it; why, in one line. */
        void denied(Reason reason, String why);

        /** Why nothing can be sent at the moment, in one line. */
        void unreachable(String why);
    }

    /** Makes a route; it does not connect yet. */
    @FunctionalInterface
    interface Maker {
        Route make(ClientOptions options, EventThread thread, Listener listener);
    }

    /** The one that the addresses are for. */
    static Route of(ClientOptions options, EventThread thread, Listener listener) {
        return options.overUdp()
                ? new GroupRoute(options, thread, listener)
                : new LeaderRoute(options, thread, listener);
    }

    /** Begins to connect, and goes on until {@link #close}. */
    void open();

    /** Whether requests can be sent now. */
    boolean isReady();

    /** Whether the connection is, or was just, left for that of the leader. */
    default boolean isMoving() {
        return false;
    }

    /** Returns whether requests can be sent now, to a node that names a leader which has not just failed this client. */
    default boolean isLed() {
        return isReady();
    }

    /** Whether anything came over the connection since the last time that this was asked. */
    default boolean takeHeard() {
        return false;
    }

    /** Where requests go to. Only while {@link #isReady}. */
    NodeAddress address();

    /** Whether {@link ClientFrame.Await} is answered; otherwise whoever waits for an item has to ask again and again. */
    default boolean announcesItems() {
        return false;
    }

    /** Returns whether requests can be sent now, to a node that knows {@link ClientFrame.Hold}. */
    default boolean holdsTakes() {
        return false;
    }

    /** Returns false until a node has told that its cluster is at {@link Level#NEWEST}. A sequencer group always is. */
    default boolean hasNewestLevel() {
        return true;
    }

    /** Returns the options for a second connection to the same cluster; empty if no request waits for a turn on this route. */
    default Optional<ClientOptions> optionsOfASecond(ClientOptions own) {
        return Optional.empty();
    }

    /** Returns the addresses that the cluster reported last, each with the cluster's id. Any thread. */
    default List<NodeAddress> members() {
        return List.of();
    }

    /** Notes the cluster's level from an answer of the connected node. */
    default void heardOf(Level level) {}

    /** Why a command of so many bytes cannot be carried; empty if it can. Only while {@link #isReady}. */
    default Optional<Outcome> tooLarge(int commandBytes) {
        // The limits of commands are below what a connection carries.
        return Optional.empty();
    }

    /** Collects a frame; {@link #flush} sends what was collected. Only while {@link #isReady}. */
    void send(ClientFrame frame);

    void flush();

    /**
     * Moves to a node that knows a newer leader, if the route has found one. Called again and again while requests lack answers.
     *
     * @param silent whether the node has said nothing for so long that other nodes should be asked
     */
    default void seekNewerLeader(boolean silent) {}

    /** What was sent is refused or not answered: a route that depends on one node tries another. */
    void leave(String why);

    void close();
}
