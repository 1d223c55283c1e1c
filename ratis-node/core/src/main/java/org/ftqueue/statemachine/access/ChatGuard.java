package org.ftqueue.statemachine.access;

import java.io.DataInputStream;
import java.io.IOException;
import java.util.List;
import org.ftqueue.api.ChatRules;
import org.ftqueue.api.ChatRules.Mode;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.wire.AccessCodec;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.statemachine.machine.SnapshotFormat;
import org.ftqueue.statemachine.machine.StateMachine;
import org.ftqueue.statemachine.machine.TextSize;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePSet;

/**
 * The switch for chat and the clients that have the right to chat. Below level 3 no command changes it, so chat is open, as in
 * FTQueue 0.2.0. Pure, and confined to the thread of its {@link AccessStateMachine}.
 */
public final class ChatGuard {
    private static final int MAX_SNAPSHOT_BYTES = 3 + ChatRules.MAX_CLIENTS * (1 + Identity.MAX_NAME_BYTES);

    /** A node of the set. */
    private static final int CLIENT_HEAP_BYTES = 40;

    private Mode mode = Mode.OPEN;
    private TreePSet<String> clients = TreePSet.empty();
    private long heapBytes;

    ChatGuard() {}

    /**
     * Sets the mode with which level 3 begins. Accounts do not record which clients use them, so those can only keep their access
     * if every client does.
     *
     * @param usedWithoutRight whether chat has accounts while access control is on
     */
    public void begin(boolean usedWithoutRight) {
        mode = usedWithoutRight ? Mode.OPEN : Mode.ON;
    }

    /** Returns why the caller may not chat now; null if it may. */
    public @Nullable Outcome refusal(Position at, Permissions caller) {
        return mode == Mode.OFF
                ? Outcome.rejected(
                        at, Reason.ACCESS_DENIED, "chat is switched off; an admin can run 'ftq access chat on'")
                : missingRight(at, caller);
    }

    /** Returns the refusal for a caller that lacks the right; null if it has it or needs none. */
    public @Nullable Outcome missingRight(Position at, Permissions caller) {
        return mode == Mode.OPEN || caller.isAdmin() || isNamed(caller)
                ? null
                : caller.denied(at, "the right '" + ChatRules.RIGHT + "'");
    }

    private boolean isNamed(Permissions caller) {
        return caller.identity().kind() == Identity.Kind.CLIENT
                && clients.contains(caller.identity().name());
    }

    void setMode(Mode next) {
        mode = next;
    }

    /** Gives the right to a client; returns false, and changes nothing, if too many have it. */
    boolean grant(String name) {
        if (!clients.contains(name)) {
            if (clients.size() >= ChatRules.MAX_CLIENTS) {
                return false;
            }
            clients = clients.plus(name);
            heapBytes += CLIENT_HEAP_BYTES + TextSize.of(name);
        }
        return true;
    }

    /** Takes the right from a client; returns whether it had it. */
    boolean revoke(String name) {
        boolean had = clients.contains(name);
        if (had) {
            clients = clients.minus(name);
            heapBytes -= CLIENT_HEAP_BYTES + TextSize.of(name);
        }
        return had;
    }

    /** Returns all clients to an admin, and to another caller at most itself. */
    ChatRules shownTo(Permissions caller) {
        if (caller.isAdmin()) {
            return new ChatRules(mode, List.copyOf(clients));
        }
        return new ChatRules(mode, isNamed(caller) ? List.of(caller.identity().name()) : List.of());
    }

    long heapBytes() {
        return heapBytes;
    }

    StateMachine.Frozen freeze() {
        Mode frozenMode = mode;
        TreePSet<String> frozenClients = clients;
        return out -> SnapshotFormat.writeBytes(
                out, AccessCodec.chatRules(new ChatRules(frozenMode, List.copyOf(frozenClients))));
    }

    /** Reads what {@link #freeze} wrote, after {@link #clear}. */
    void restore(DataInputStream in) throws IOException {
        try {
            ChatRules stored =
                    AccessCodec.decodeStoredChatRules(SnapshotFormat.readBytes(in, "chat rules", MAX_SNAPSHOT_BYTES));
            mode = stored.mode();
            stored.clients().forEach(this::grant);
        } catch (WireException e) {
            throw new IOException("snapshot is damaged: " + e.getMessage(), e);
        }
    }

    /** Returns to the state below level 3. */
    void clear() {
        mode = Mode.OPEN;
        clients = TreePSet.empty();
        heapBytes = 0;
    }
}
