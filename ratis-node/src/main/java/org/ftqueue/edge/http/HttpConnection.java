package org.ftqueue.edge.http;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import org.ftqueue.env.Connection;
import org.ftqueue.env.EventThread;

/** One client, whose requests are answered one after the other. Confined to the connection's thread. */
final class HttpConnection implements Connection.Handler {
    /** A client that is slow takes a page in parts. */
    private static final int PART_BYTES = 16_384;

    private static final long LOOK_MILLIS = 100;

    /** A browser runs and loads nothing but the files of this port, and takes each for what it is said to be. */
    private static final Map<String, String> BROWSER_RULES = Map.of(
            "Content-Security-Policy",
            "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src data:;"
                    + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
            "X-Content-Type-Options",
            "nosniff",
            "Referrer-Policy",
            "no-referrer",
            "Cache-Control",
            "no-store");

    private final HttpConnections all;
    private final HttpLimits limits;
    private final HttpConnections.Responder responder;
    private final HttpCodec codec;
    private Connection connection;
    private EventThread.Timer timeout = () -> {};
    private boolean answering;
    private boolean inputEnded;
    private boolean closing;

    HttpConnection(HttpConnections all, HttpLimits limits, HttpConnections.Responder responder) {
        this.all = all;
        this.limits = limits;
        this.responder = responder;
        this.codec = new HttpCodec(limits.bodyBytes());
    }

    @Override
    public void opened(Connection opened) {
        connection = opened;
        all.heard(this);
        restartTimeout();
    }

    @Override
    public void refused(Connection caller, String why) {
        connection = caller;
        refuse(Page.BAD_REQUEST, why);
    }

    @Override
    public void received(Connection.Received more) {
        if (closing) {
            return;
        }
        all.heard(this);
        boolean idle = codec.heldBytes() == 0 && !answering;
        byte[] bytes = new byte[more.count()];
        more.copyTo(bytes, 0);
        codec.add(bytes);
        if (idle && codec.heldBytes() > 0) {
            restartTimeout();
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
        refuse(Page.REQUEST_TIMEOUT, why);
    }

    @Override
    public void closed() {
        closing = true;
        timeout.cancel();
        all.closed(this);
    }

    /** Whether a page is made for it. */
    boolean isAnswering() {
        return answering;
    }

    private boolean takesRequest() {
        return !answering && !closing && !connection.congested();
    }

    private void work() {
        while (takesRequest()) {
            HttpCodec.Step step = codec.next();
            if (step instanceof HttpCodec.Complete complete) {
                answer(complete.request());
            } else if (step instanceof HttpCodec.Refused refusal) {
                refuse(refusal.status(), refusal.why());
            } else if (step instanceof HttpCodec.AwaitsContinue) {
                send(codec.encodeHead(Page.CONTINUE, Map.of()));
            } else if (inputEnded) {
                hangUp();
            } else {
                break;
            }
        }
        connection.unfinished(answering || closing ? 0 : codec.heldBytes());
        connection.read(takesRequest());
    }

    private void answer(HttpRequest request) {
        answering = true;
        timeout.cancel();
        responder.respond(request, connection, page -> connection.thread().execute(() -> answered(request, page)));
    }

    private void answered(HttpRequest request, Page page) {
        if (!closing) {
            restartTimeout();
            // Sending can report congestion, which must not start the next request before this answer is whole.
            send(page, request.last(), request.method().equals("HEAD"));
            answering = false;
            work();
        }
    }

    private void refuse(int status, String why) {
        if (!closing) {
            send(Page.plain(status, why + "\n"), true, false);
        }
    }

    private void send(Page page, boolean last, boolean withoutBody) {
        byte[] body = page.text().getBytes(StandardCharsets.UTF_8);
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("Content-Type", page.contentType());
        fields.put("Content-Length", Integer.toString(body.length));
        fields.putAll(BROWSER_RULES);
        fields.putAll(page.fields());
        if (last) {
            closing = true;
            fields.put("Connection", "close");
        }
        send(codec.encodeHead(page.status(), fields));
        if (!withoutBody) {
            send(body);
        }
        if (last) {
            hangUp();
        }
    }

    private void send(byte[] bytes) {
        for (int at = 0; at < bytes.length; at += PART_BYTES) {
            connection.send(bytes, at, Math.min(PART_BYTES, bytes.length - at));
        }
    }

    private void hangUp() {
        closing = true;
        closeOnceSent();
    }

    /** A page may take its time on a thin line, until the timeout. */
    private void closeOnceSent() {
        if (connection.unsentBytes() == 0) {
            connection.close();
        } else {
            connection.thread().schedule(LOOK_MILLIS, this::closeOnceSent);
        }
    }

    private void restartTimeout() {
        timeout.cancel();
        timeout = connection.thread().schedule(limits.idleMillis(), this::timedOut);
    }

    private void timedOut() {
        drop(Page.REQUEST_TIMEOUT, "a request must be complete within " + limits.idleMillis() / 1_000 + " s");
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
