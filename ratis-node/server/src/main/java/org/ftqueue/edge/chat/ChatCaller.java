package org.ftqueue.edge.chat;

import java.util.function.Consumer;
import org.ftqueue.api.ChatCommand;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.edge.NodeSession;
import org.ftqueue.edge.Origin;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.wire.ChatCodec;
import org.ftqueue.report.LocalView;

/** The only way from a chat connection to the state, so that every request has the rights of its caller. Confined to its thread. */
final class ChatCaller {
    private final ChatConnections shared;
    private final NodeSession session;
    private final LinearizableReads reads;
    private Origin origin;

    /** Creates it without sending anything. */
    ChatCaller(ChatConnections shared, Origin origin, EventThread thread) {
        this.shared = shared;
        this.origin = origin;
        this.session = new NodeSession(shared.router(), origin, thread);
        this.reads = new LinearizableReads(shared.router(), thread);
    }

    /** Sends all further requests as another caller. */
    void continueAs(Origin caller) {
        origin = caller;
        session.continueAs(caller);
    }

    /** Executes a command at most once; see {@link NodeSession}. */
    void submit(ChatCommand command, Consumer<Outcome> answer) {
        session.submit(Machine.CHAT, ChatCodec.encode(command), answer);
    }

    /** Has a query ordered; {@code answer} is called once. */
    void read(ChatCommand.Query query, Consumer<Outcome> answer) {
        reads.read(query, origin, answer);
    }

    /** Returns what the caller may see of this node's state. */
    LocalView local() {
        return shared.local().forCaller(origin.identity());
    }

    /** Returns whether no command is in flight or waits. */
    boolean idle() {
        return session.idle();
    }

    /** Closes the session once all commands are answered. */
    void close() {
        session.close();
    }
}
