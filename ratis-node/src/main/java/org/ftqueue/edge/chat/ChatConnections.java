package org.ftqueue.edge.chat;

import org.ftqueue.api.LocalView;
import org.ftqueue.edge.Origin;
import org.ftqueue.edge.RequestRouter;
import org.ftqueue.env.Clock;
import org.ftqueue.env.EventThread;
import org.ftqueue.env.Randomness;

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
