package org.ftqueue.internal.env;

import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.ftqueue.internal.tls.Caller;

/** One TCP connection. Everything but {@link #thread()} is for its own thread only. */
public interface Connection {

    /** The thread that this connection lives on. */
    EventThread thread();

    /** Sends a copy of the bytes. Once the connection is closed, does nothing. */
    void send(byte[] bytes, int offset, int count);

    /** Whether so much waits to be sent that the sender should stop until {@link Handler#congestion} says otherwise. */
    boolean congested();

    /** Returns false once the connection has closed. Any thread. */
    default boolean isOpen() {
        return true;
    }

    /** Bytes given to {@link #send} that are still in this process; 0 once the connection is closed. */
    long unsentBytes();

    /** Stops or resumes taking bytes from the peer; the peer feels it as back-pressure. */
    void read(boolean wanted);

    /**
     * To be told whenever bytes were received or used: how many are kept because their message is not complete. A peer that
     * does not go on is {@link Handler#cutOff}.
     */
    void unfinished(int bytes);

    /** Closes after what was sent has left; {@link Handler#closed} follows. */
    void close();

    /** The peer, for people. */
    String peer();

    /** Who that is, as far as its certificate proves it. */
    Caller caller();

    /** Returns the check of the caller's user, in a server. The handler must ask it before it serves anything. */
    default UserCheck user() {
        return UserCheck.NONE;
    }

    /**
     * Asks {@link #user}, and passes the refusal on: at once if it is known, and otherwise later on this connection's thread. If the
     * caller cannot be checked, the connection is closed instead.
     */
    default void checkUser(String shown, Consumer<Optional<String>> verdict) {
        CompletableFuture<Optional<String>> refusal = user().refusal(shown);
        if (refusal.isDone() && !refusal.isCompletedExceptionally()) {
            verdict.accept(refusal.join());
            return;
        }
        var unused = refusal.whenCompleteAsync(
                (why, failure) -> {
                    if (failure != null) {
                        close();
                    } else if (isOpen()) {
                        verdict.accept(why);
                    }
                },
                thread());
    }

    /**
     * Returns the name for a hello, in a client: the proof of the {@link UserSecret} if there is one for this peer, or else the given
     * name. Nodes of every version accept any name.
     */
    default String proofOr(String name) {
        return name;
    }

    /** Returns the certificate that the node has presented, in a client; empty without TLS. */
    default Optional<X509Certificate> certificate() {
        return Optional.empty();
    }

    /** To be called when a caller without a certificate has shown a good access key: only few others are let in at a time. */
    void identified();

    /** Counts it for the holder of its access key. Returns the refusal if that client has too many connections. */
    default Optional<String> countFor(String client) {
        return Optional.empty();
    }

    /** What happens to a connection. All calls come on its thread. */
    interface Handler {
        void opened(Connection connection);

        /**
         * Whether callers over TLS without a certificate are let in, in a server: they are to do nothing until they have shown an
         * access key.
         */
        default boolean takesKeys() {
            return false;
        }

        /**
         * Instead of {@link #opened}, in a server: this caller is not let in. It is to be told why, in the words of the protocol,
         * and the connection closed. No other call comes. The connection tells only whether it speaks TLS.
         *
         * @param why one line for the caller
         */
        default void refused(Connection connection, String why) {
            connection.close();
        }

        /**
         * Before {@link #opened}, in a client: the other side goes on with the TLS handshake. Where many come at once, that takes
         * longer than a process that stands still may be silent.
         */
        default void heard() {}

        /**
         * Before {@link #closed}, in a client: there is no trust between the node and this client.
         *
         * @param why one line for the user, about the node
         */
        default void untrusted(String why) {}

        void received(Received bytes);

        void congestion(boolean congested);

        /** The peer sends nothing more but may still read; only where {@code ServerSockets.listenHalfOpen} listens. */
        default void inputEnded() {}

        /**
         * An unfinished message takes too long, or too much with those of all connections. What is kept of it is to be given
         * back, and the connection closed. Only after {@link Connection#unfinished}.
         *
         * @param why one line for the peer
         */
        default void cutOff(String why) {}

        /** Once, after {@link #opened} or instead of it. */
        void closed();
    }

    /** Bytes that arrived; valid during the call only. */
    interface Received {
        int count();

        void copyTo(byte[] target, int at);
    }
}
