package org.ftqueue.shell.command.session;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.Position;
import org.ftqueue.api.SessionId;
import org.ftqueue.api.SessionInfo;
import org.ftqueue.internal.chat.Replies;
import org.ftqueue.shell.invocation.Operations;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Selects sessions by owner and idle time, from the pages that the cluster lists. */
final class SessionFilter {
    @Option(
            names = "--identity",
            paramLabel = "NAME",
            description = "Only sessions that this client or node opened while access control was on.")
    private @Nullable String identity;

    @Option(
            names = "--idle",
            paramLabel = "DURATION",
            description = "Only sessions without a request for at least this long, such as 10m.")
    private @Nullable Duration idle;

    boolean isGiven() {
        return identity != null || idle != null;
    }

    boolean namesIdentity() {
        return identity != null;
    }

    long idleMillis() {
        return idle == null ? 0 : idle.toMillis();
    }

    /**
     * Passes the selected sessions of each page to {@code action}. Skips sessions that were opened after the first page was read,
     * so that it ends however fast clients open new ones.
     *
     * @return the last read
     */
    Operations.Done forEachPage(Operations operations, Consumer<List<SessionInfo>> action) {
        Operations.Done done = read(operations, SessionId.NONE);
        Position start = done.applied().position();
        while (true) {
            SessionInfo.Page page = Replies.sessions(done.applied());
            List<SessionInfo> older = page.sessions().stream()
                    .filter(session -> session.id().opened().compareTo(start) < 0)
                    .toList();
            action.accept(older.stream().filter(this::selects).toList());
            if (!page.more() || older.size() < page.sessions().size()) {
                return done;
            }
            done = read(operations, older.get(older.size() - 1).id());
        }
    }

    private static Operations.Done read(Operations operations, SessionId after) {
        return operations.read(new AccessCommand.Query.Sessions(after, SessionInfo.MAX_PAGE));
    }

    private boolean selects(SessionInfo session) {
        return session.idleMillis() >= idleMillis()
                && (identity == null
                        || session.owner()
                                .filter(owner -> owner.name().equals(identity))
                                .isPresent());
    }
}
