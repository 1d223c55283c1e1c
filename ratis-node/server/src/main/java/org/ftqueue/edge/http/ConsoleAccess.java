package org.ftqueue.edge.http;

import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.edge.KeyCheck;
import org.ftqueue.edge.NodeDirectory;
import org.ftqueue.edge.Origin;
import org.ftqueue.edge.RequestRouter;
import org.ftqueue.internal.env.Connection;
import org.ftqueue.internal.env.UserCheck;
import org.ftqueue.internal.tls.Caller;
import org.ftqueue.report.Sight;
import org.ftqueue.tls.AccessKey;

/**
 * Identifies the callers of the HTTP port. Items need an access key, or the node's {@link ConsoleToken} while access control is off.
 * Figures need a key while it is on.
 * The peer's address proves nothing, since a reverse proxy connects from loopback. Thread-safe.
 */
public final class ConsoleAccess {
    /** A browser asks before it sends this for a page from elsewhere, and is told nothing. */
    static final String FIELD = "ftqueue-console";

    private static final String BEARER = "bearer ";

    private final NodeDirectory node;
    private final KeyCheck keys;
    private final ConsoleToken token;
    private final RequestRouter router;

    public ConsoleAccess(NodeDirectory node, RequestRouter router, KeyCheck keys, ConsoleToken token) {
        this.node = node;
        this.keys = keys;
        this.token = token;
        this.router = router;
    }

    /**
     * Returns whether the request can come from a web page whose owner has pointed its host name at this node (DNS rebinding). Such
     * a page has no token, and over TLS the node's certificate does not fit its name.
     */
    boolean mayBeRebound(HttpRequest request, Caller caller, UserCheck user) {
        if (!caller.equals(Caller.PLAIN) || isOfOwner(request, user)) {
            return false;
        }
        return !request.hasFixedHost()
                && node.status().peers().stream()
                        .filter(peer -> peer.id().equals(node.self()))
                        .flatMap(peer -> peer.endpoints().http().stream())
                        .noneMatch(request::hasHost);
    }

    /** Returns whether the request has this node's token. */
    boolean hasToken(HttpRequest request) {
        return token.matches(secret(request));
    }

    /** The node's user can read the token, so that user's secret opens the same pages. */
    private boolean isOfOwner(HttpRequest request, UserCheck user) {
        return hasToken(request) || user.isSecretIn(secret(request));
    }

    /** Empty if the request has none. */
    private static String secret(HttpRequest request) {
        String authorization = request.field("authorization");
        return authorization.regionMatches(true, 0, BEARER, 0, BEARER.length())
                ? authorization.substring(BEARER.length()).strip()
                : "";
    }

    /** Returns whether the request has a well-formed access key, which nobody has checked. */
    static boolean hasKey(HttpRequest request) {
        try {
            return !AccessKey.parse(secret(request)).id().isEmpty();
        } catch (IllegalArgumentException noKey) {
            return false;
        }
    }

    /** Returns the answer to a request without a key, at a node that does not know yet whether it needs one. */
    static Page rulesUnknown() {
        return Page.unauthorized(
                "This node has not caught up with its cluster, so it shows its figures only for an access key.\n");
    }

    /**
     * Finds the queues whose figures a caller may see. Calls one of the two consumers once, on any thread.
     *
     * @param caughtUp as in {@link Figures}
     */
    void sight(
            HttpRequest request,
            Connection connection,
            BooleanSupplier caughtUp,
            Consumer<Sight> show,
            Consumer<Page> refuse) {
        // Only a node that requires TLS can have missed that access control was turned on.
        if (!node.takesPlainConnections() && !caughtUp.getAsBoolean()) {
            if (hasKey(request)) {
                show.accept(Sight.NODE);
            } else {
                refuse.accept(rulesUnknown());
            }
        } else if (node.local().forCaller(Identity.UNKNOWN).sight().isAll()) {
            show.accept(Sight.ALL);
        } else if (secret(request).startsWith(AccessKey.PREFIX)) {
            withKey(
                    request,
                    connection,
                    origin -> show.accept(
                            node.local().forCaller(origin.identity()).sight()),
                    refuse);
        } else {
            refuse.accept(Page.unauthorized("Access control is on, so this page needs an access key."
                    + " The right 'monitor' shows all queues, and 'read' shows one's own.\n"));
        }
    }

    /** @param answer called once, on any thread */
    void answer(HttpRequest request, Connection connection, Consumer<Page> answer) {
        String path = request.path();
        if (!request.method().equals(ItemPages.methodOf(path))) {
            answer.accept(Page.wrongMethod(
                    ItemPages.methodOf(path), path + " takes " + ItemPages.methodOf(path) + " only\n"));
        } else if (request.field(FIELD).isEmpty()) {
            answer.accept(Page.plain(Page.FORBIDDEN, "this is for the console; programs use a client\n"));
        } else {
            identify(request, connection, answer);
        }
    }

    private void identify(HttpRequest request, Connection connection, Consumer<Page> answer) {
        String secret = secret(request);
        if (secret.startsWith(AccessKey.PREFIX)) {
            withKey(request, connection, origin -> ask(request, origin, connection, answer), answer);
        } else if (node.local().adminRefusal() != null) {
            // The token's holder has no name, and so no right.
            answer.accept(Page.unauthorized("Access control is on, so items need an access key."));
        } else if (isOfOwner(request, connection.user())) {
            ask(request, Origin.of(connection), connection, answer);
        } else if (secret.isEmpty()) {
            answer.accept(
                    Page.unauthorized("Items need this node's token. Open the address that 'ftq console' prints."));
        } else {
            answer.accept(
                    Page.unauthorized(
                            "This is not the token of this node, which makes a new one at each start. 'ftq console' prints it."));
        }
    }

    private void withKey(HttpRequest request, Connection connection, Consumer<Origin> then, Consumer<Page> answer) {
        Origin origin = Origin.of(connection);
        keys.holder(secret(request), connection.caller())
                .whenComplete((holder, failure) -> connection.thread().execute(() -> {
                    if (failure == null) {
                        then.accept(origin.as(holder));
                    } else {
                        RejectedException why = (RejectedException) failure;
                        keys.refused(origin, why);
                        boolean definite = why.reason() == Reason.ACCESS_DENIED;
                        answer.accept(
                                definite
                                        ? Page.unauthorized(why.getMessage())
                                        : Page.plain(Page.UNAVAILABLE, why.getMessage()));
                    }
                }));
    }

    private void ask(HttpRequest request, Origin origin, Connection connection, Consumer<Page> answer) {
        try {
            ItemPages.answer(new ConsoleCall(request, node, router, origin, connection.thread(), answer));
        } catch (IllegalArgumentException e) {
            answer.accept(Page.plain(Page.BAD_REQUEST, e.getMessage()));
        }
    }
}
