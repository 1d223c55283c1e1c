package org.ftqueue.edge.http;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.ftqueue.edge.BodyTurns;
import org.ftqueue.internal.env.Connection;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.env.UserCheck;

/** One client, whose requests are answered one after the other. Confined to the connection's thread. */
final class HttpConnection implements Connection.Handler {
    private static final long LOOK_MILLIS = 100;

    /** A large body waits so long for its turn. */
    private static final long TURN_WAIT_MILLIS = 5_000;

    /** The owner of the connections of all callers who have not been served, so that these evict each other. No identity has this name. */
    private static final String OTHER_USERS = " other users";

    private final HttpConnections all;
    private final HttpLimits limits;
    private final HttpConnections.Responder responder;
    private final BodyTurns turns;
    private final HttpCodec codec;
    private Connection connection;
    private EventThread.Timer timeout = () -> {};
    private EventThread.Timer look = () -> {};
    private Optional<BodyTurns.Turn> turn = Optional.empty();
    private boolean answering;

    /** A request has passed the check of its user. */
    private boolean served;

    /** The check of the caller's user is running. */
    private boolean checking;

    private boolean inputEnded;
    private boolean closing;

    /** The next answer is the last. */
    private boolean finishing;

    /** Input has arrived since a refused connection was last checked. */
    private boolean discarded;

    HttpConnection(HttpConnections all, HttpLimits limits, BodyTurns turns, HttpConnections.Responder responder) {
        this.all = all;
        this.limits = limits;
        this.turns = turns;
        this.responder = responder;
        this.codec = new HttpCodec(limits.bodyBytes());
    }

    @Override
    public void opened(Connection opened) {
        connection = opened;
        served = opened.user().equals(UserCheck.NONE);
        all.heard(this);
        awaitRequest();
    }

    /** The responder checks callers without a certificate. */
    @Override
    public boolean takesKeys() {
        return true;
    }

    @Override
    public void refused(Connection caller, String why) {
        connection = caller;
        refuse(Page.BAD_REQUEST, why);
    }

    @Override
    public void received(Connection.Received more) {
        if (closing) {
            discarded = true;
            return;
        }
        all.heard(this);
        boolean idle = codec.heldBytes() == 0 && !answering;
        byte[] bytes = new byte[more.count()];
        more.copyTo(bytes, 0);
        codec.add(bytes);
        if (idle && codec.heldBytes() > 0) {
            awaitRequest();
        }
        work();
    }

    @Override
    public void inputEnded() {
        inputEnded = true;
        work();
    }

    @Override
    public void congestion(boolean congested) {
        work();
    }

    @Override
    public void cutOff(String why) {
        if (answering) {
            // Only pipelined requests are lost.
            codec.clear();
            finishing = true;
            inputEnded = true;
        } else {
            refuse(Page.REQUEST_TIMEOUT, why);
        }
    }

    @Override
    public void closed() {
        closing = true;
        timeout.cancel();
        look.cancel();
        endTurn();
        responder.closed();
        all.closed(this);
    }

    /** See {@link HttpConnections.Responder#owner}. */
    String owner() {
        return served ? responder.owner() : OTHER_USERS;
    }

    /** Whether a page is made for it. */
    boolean isAnswering() {
        return answering;
    }

    /** An unread answer holds back the next, since only large ones count in the output budget. */
    private boolean takesRequest() {
        return !answering && !checking && !closing && connection.unsentBytes() == 0;
    }

    private void work() {
        boolean more = true;
        while (more && takesRequest()) {
            more = take(codec.next());
        }
        if (closing) {
            return;
        }
        if (!answering && !takesRequest()) {
            lookAgain(LOOK_MILLIS, this::work);
        }
        connection.unfinished(codec.heldBytes());
        // Reading during an answer is how a closed connection is noticed.
        connection.read(
                takesRequest()
                        ? turn.filter(BodyTurns.Turn::isWaiting).isEmpty()
                        : codec.heldBytes() == 0 && !inputEnded);
    }

    /** Acts on a step if the caller's user is served. Returns whether to read the next step. */
    private boolean take(HttpCodec.Step step) {
        Optional<HttpRequest> head =
                step instanceof HttpCodec.Complete whole ? Optional.of(whole.request()) : codec.head();
        if (head.isPresent() && !all.needsNoUser(head.get(), connection.user())) {
            // A proxy may send the requests of several users on one connection, so each one needs the secret.
            CompletableFuture<Optional<String>> refusal =
                    connection.user().refusal(head.get().credentials());
            if (!refusal.isDone()) {
                checking = true;
                var unused = refusal.whenCompleteAsync((why, failure) -> checked(step), connection.thread());
                return false;
            } else if (refusal.isCompletedExceptionally()) {
                hangUp();
                return false;
            } else if (refusal.join().isPresent()) {
                refuse(Page.FORBIDDEN, refusal.join().get(), head);
                return false;
            }
            served = true;
        }
        if (step instanceof HttpCodec.Complete complete) {
            answer(complete.request());
        } else if (step instanceof HttpCodec.Refused refusal) {
            refuse(refusal.status(), refusal.why());
        } else if (step instanceof HttpCodec.AwaitsContinue) {
            new HttpBody().sendAfter(HttpCodec.encodeHead(Page.CONTINUE, Map.of()), connection);
        } else if (inputEnded) {
            hangUp();
        } else {
            paceLargeBody();
            return false;
        }
        return true;
    }

    /** An incomplete request is read again, since more of it may have arrived. */
    private void checked(HttpCodec.Step step) {
        checking = false;
        if (!closing && !(step instanceof HttpCodec.Incomplete)) {
            take(step);
        }
        work();
    }

    private void paceLargeBody() {
        if (turn.isEmpty() && Math.max(codec.announcedBytes(), codec.bodyBytes()) >= BodyTurns.LARGE_BYTES) {
            turn = Optional.of(
                    turns.request(codec.announcedBytes(), TURN_WAIT_MILLIS, connection.thread(), this::work));
        }
    }

    private void endTurn() {
        turn.ifPresent(BodyTurns.Turn::end);
        turn = Optional.empty();
    }

    private void answer(HttpRequest request) {
        answering = true;
        finishing |= request.last();
        timeout.cancel();
        // The callback must not keep the request in memory.
        boolean withoutBody = request.method().equals("HEAD");
        responder.respond(request, connection, response -> {
            if (connection.thread().isCurrent()) {
                answered(response, withoutBody);
            } else {
                try {
                    connection.thread().execute(() -> answered(response, withoutBody));
                } catch (RejectedExecutionException threadEnded) {
                    // The node has stopped, and the connection is closed.
                }
            }
        });
    }

    /** Sends at once, so that the output budget counts this answer before another is made. */
    private void answered(HttpResponse response, boolean withoutBody) {
        if (closing) {
            return;
        }
        endTurn();
        restartTimeout(limits.idleMillis(), this::timedOut);
        finishing |= response.last();
        send(response, withoutBody);
        // As a task, or pipelined requests that are answered at once would recurse.
        connection.thread().execute(() -> {
            answering = false;
            if (finishing) {
                hangUp();
            } else if (!closing) {
                if (codec.heldBytes() > 0 && takesRequest()) {
                    awaitRequest();
                }
                work();
            }
        });
    }

    private void refuse(int status, String why) {
        refuse(status, why, codec.head());
    }

    private void refuse(int status, String why, Optional<HttpRequest> head) {
        if (closing) {
            return;
        }
        HttpResponse refusal = responder.refusal(status, why, head);
        finishing = true;
        dropInput();
        send(refusal, false);
        discarded = limits.lingerMillis() > 0;
        connection.read(discarded);
        linger();
    }

    /** Ends with the request's timeout at the latest. */
    private void linger() {
        if (discarded) {
            discarded = false;
            lookAgain(limits.lingerMillis(), this::linger);
        } else {
            closeOnceSent();
        }
    }

    private void send(HttpResponse response, boolean withoutBody) {
        Map<String, String> fields = new LinkedHashMap<>(response.fields());
        fields.put("Content-Length", Integer.toString(response.body().size()));
        if (finishing) {
            fields.put("Connection", "close");
        }
        (withoutBody ? new HttpBody() : response.body())
                .sendAfter(HttpCodec.encodeHead(response.status(), fields), connection);
    }

    /** Closes after the current request, or now if there is none. */
    void finish() {
        finishing = true;
        if (!answering && codec.heldBytes() == 0) {
            hangUp();
        }
    }

    private void dropInput() {
        closing = true;
        codec.clear();
        connection.unfinished(0);
        endTurn();
    }

    private void hangUp() {
        dropInput();
        closeOnceSent();
    }

    /** A page may take its time on a thin line, until the timeout. */
    private void closeOnceSent() {
        if (connection.unsentBytes() == 0) {
            connection.close();
        } else {
            lookAgain(LOOK_MILLIS, this::closeOnceSent);
        }
    }

    private void lookAgain(long millis, Runnable task) {
        look.cancel();
        look = connection.thread().schedule(millis, task);
    }

    private void restartTimeout(long millis, Runnable task) {
        timeout.cancel();
        timeout = connection.thread().schedule(millis, task);
    }

    private void awaitRequest() {
        restartTimeout(limits.requestMillis(), () -> extendForBody(0));
    }

    private void extendForBody(long grantedMillis) {
        long earnedMillis = codec.bodyBytes() / HttpLimits.BODY_BYTES_PER_MILLI;
        if (earnedMillis > grantedMillis) {
            restartTimeout(earnedMillis - grantedMillis, () -> extendForBody(earnedMillis));
        } else {
            timedOut();
        }
    }

    private void timedOut() {
        drop(Page.REQUEST_TIMEOUT, "a request must be complete within " + limits.requestMillis() / 1_000 + " s");
    }

    /** There are too many connections, and this one was silent for longest. */
    void evict() {
        drop(Page.UNAVAILABLE, "there are " + limits.connections() + " newer connections");
    }

    /** Closes without waiting for a slow reader. Only a client that has begun a request is told why. */
    private void drop(int status, String why) {
        if (codec.heldBytes() > 0 && !answering) {
            refuse(status, why);
        }
        closing = true;
        connection.close();
    }
}
