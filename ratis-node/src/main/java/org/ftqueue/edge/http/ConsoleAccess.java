package org.ftqueue.edge.http;

import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.edge.KeyCheck;
import org.ftqueue.edge.NodeDirectory;
import org.ftqueue.edge.Origin;
import org.ftqueue.edge.RequestRouter;
import org.ftqueue.env.Connection;
import org.ftqueue.tls.Caller;

/**
 * Lets the console ask for items, with the rights of the access key that its reader gave; without one on the own machine of a node that
 * has no certificates. No other web page can ask through the reader's browser: that sends {@link #FIELD} for pages of this port only, and a page that gave its own
 * name the address of this node is known by that name.
 */
public final class ConsoleAccess {
    /** A browser asks before it sends this for a page from elsewhere, and is told nothing. */
    static final String FIELD = "ftqueue-console";

    private static final String BEARER = "bearer ";

    /** Who may reach this port without a certificate is often everybody who may look at figures. */
    private static final Pattern OWN_MACHINE = Pattern.compile("^(127\\.|\\[0:0:0:0:0:0:0:1])");

    private static final Pattern ADDRESS = Pattern.compile("(localhost|[0-9.]+|\\[[0-9a-f:.]+])(:[0-9]+)?");

    private final NodeDirectory node;
    private final KeyCheck keys;
    private final ItemPages items;

    public ConsoleAccess(NodeDirectory node, RequestRouter router, KeyCheck keys) {
        this.node = node;
        this.keys = keys;
        this.items = new ItemPages(router);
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
        Origin origin = Origin.of(connection);
        String authorization = request.field("authorization");
        if (authorization.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
            withKey(authorization.substring(BEARER.length()), request, connection, answer);
        } else if (connection.caller().equals(Caller.ANONYMOUS) && !node.takesPlainConnections()) {
            answer.accept(Page.unauthorized("Items are shown to those who have an access key."));
        } else if (!OWN_MACHINE.matcher(origin.address()).find()) {
            answer.accept(
                    Page.plain(
                            Page.FORBIDDEN,
                            "This cluster has no certificates, so items are shown to a browser on the node's own machine only."));
        } else if (!isOwn(request.field("host").toLowerCase(Locale.ROOT))) {
            answer.accept(Page.plain(
                    Page.FORBIDDEN,
                    "Open the console under the node's address, or under the name in its configuration."));
        } else {
            ask(request, origin, connection, answer);
        }
    }

    /** Anybody can give a name of his own the address of this node, and have a page under that name. */
    private boolean isOwn(String host) {
        return ADDRESS.matcher(host).matches()
                || node.status().peers().stream()
                        .filter(peer -> peer.id().equals(node.self()))
                        .flatMap(peer -> peer.endpoints().http().stream())
                        .anyMatch(host::equalsIgnoreCase);
    }

    private void withKey(String text, HttpRequest request, Connection connection, Consumer<Page> answer) {
        Origin origin = Origin.of(connection);
        keys.holder(text, connection.caller())
                .whenComplete((holder, failure) -> connection.thread().execute(() -> {
                    if (failure == null) {
                        ask(request, new Origin(holder, origin.address()), connection, answer);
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
            items.answer(request, origin, connection.thread(), answer);
        } catch (IllegalArgumentException e) {
            answer.accept(Page.plain(Page.BAD_REQUEST, e.getMessage()));
        }
    }
}
