package org.ftqueue.lab.causal;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.api.SessionId;

/**
 * The last put of each client, so that a repeated one is answered and not made again. Follows from the log alone: a restart
 * forgets nobody, and nobody else.
 *
 * <p>Of the {@link #MAX_CLIENTS} that wrote last. One that is forgotten is refused unless it begins anew, so that a put is
 * made twice only if the very first of a client is repeated after as many others have written.
 */
final class LastPuts {
    static final int MAX_CLIENTS = 10_000;

    private final Map<SessionId, Write> byClient = new LinkedHashMap<>();
    private final Rules rules;
    private boolean hasForgotten;

    LastPuts(Rules rules) {
        this.rules = rules;
    }

    /** A write is made here, or a put of it waits. One that waited may be made after the next put of its client. */
    void made(Write write) {
        SessionId client = write.request().session();
        Write last = byClient.remove(client);
        boolean isOlder =
                last != null && last.request().number() > write.request().number();
        byClient.put(client, isOlder ? last : write);
        if (byClient.size() > MAX_CLIENTS) {
            byClient.remove(byClient.keySet().iterator().next());
            hasForgotten = true;
        }
    }

    /** What the put has made before, if it is a repetition. */
    Optional<Write> made(Request.Put put) {
        return Optional.ofNullable(byClient.get(put.request().session()))
                .filter(last -> rules.isRepeated(put.request(), last.request()));
    }

    /** Why it cannot be told whether the put was made before, or that it is another put under the number of one. */
    Optional<String> objection(Request.Put put) {
        long number = put.request().number();
        Write last = byClient.get(put.request().session());
        if (last == null) {
            return hasForgotten && number > 1
                    ? Optional.of("client " + put.client() + " is not among the last " + MAX_CLIENTS
                            + " that wrote here, so it is unknown whether its put " + number
                            + " was applied; read the key, then write it again as a new client if needed")
                    : Optional.empty();
        }
        if (number < last.request().number()) {
            return Optional.of("put " + number + " of client " + put.client() + " arrived after its later put "
                    + last.request().number() + ", and can no longer be retried");
        }
        boolean isAnother = !last.key().equals(put.key()) || !last.value().equals(put.value());
        return number == last.request().number() && isAnother
                ? Optional.of(
                        "put " + number + " of client " + put.client() + " was sent before with other content: " + last)
                : Optional.empty();
    }
}
