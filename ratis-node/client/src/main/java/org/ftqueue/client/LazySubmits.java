package org.ftqueue.client;

import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.ftqueue.api.Outcome;
import org.ftqueue.wire.ClientFrame;
import org.ftqueue.wire.NodeFrame;
import org.ftqueue.wire.StatusCodec;

/**
 * Finds out whether the node of one connection knows a lazy {@link ClientFrame.Submit}. A node of 0.7.0 has the same level, and would close
 * the connection, so the first lazy request asks for the node's version. Confined to the connection's thread.
 */
final class LazySubmits {
    /** Operations count from 1, and the route's own questions have 0. */
    private static final long CORRELATION = -1;

    private static final Pattern KNOWING_VERSIONS = Pattern.compile("0\\.([89]|[1-9][0-9]+)\\.|[1-9]");

    private boolean asked;
    private boolean known;

    /** Sends a lazy request, as an ordinary one unless the node is known to understand it. */
    void send(ClientFrame.Submit lazy, Consumer<ClientFrame> connection) {
        connection.accept(known ? lazy : new ClientFrame.Submit(lazy.correlation(), lazy.envelope()));
        if (!asked) {
            asked = true;
            connection.accept(new ClientFrame.AskStatus(CORRELATION));
        }
    }

    /** Returns whether the frame answers the question for the version, and so is for no other listener. */
    boolean takes(NodeFrame frame) {
        if (!(frame instanceof NodeFrame.Answer answer) || answer.correlation() != CORRELATION) {
            return false;
        }
        known = answer.outcome() instanceof Outcome.Applied status
                && KNOWING_VERSIONS
                        .matcher(StatusCodec.decodeStatus(status.reply()).version())
                        .lookingAt();
        return true;
    }
}
