package org.ftqueue.edge.chat;

import org.ftqueue.edge.Origin;
import org.ftqueue.edge.RequestRouter;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.report.LocalView;

/**
 * What the chat connections of one node share.
 *
 * @param passwords hashes what users type
 */
public record ChatConnections(
        RequestRouter router, LocalView local, PasswordThread passwords, Randomness randomness, Clock clock) {

    /** For one user, who is on a connection of this thread. */
    public ChatConnection open(Origin origin, EventThread thread, ChatConnection.Visitor visitor) {
        return new ChatConnection(this, origin, thread, visitor);
    }
}
