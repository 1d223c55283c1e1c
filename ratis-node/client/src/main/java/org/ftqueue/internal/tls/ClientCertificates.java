package org.ftqueue.internal.tls;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Remembers when the certificate expires that each client of a node showed last. Takes at most 300 KB. Not thread-safe. */
public final class ClientCertificates {
    static final int MAX_CLIENTS = 1_000;

    /** Long enough for a client that connects once a day. */
    static final Duration REMEMBERED = Duration.ofHours(25);

    private final Map<String, Expiry> byClient = new HashMap<>();

    /** The end of the certificate that a client showed at the time {@code seen}. */
    public record Expiry(String client, Instant end, Instant seen) {}

    ClientCertificates() {}

    /** Notes a handshake. Beyond the limit, the certificate that is valid for longest is forgotten. */
    void shown(Expiry expiry) {
        byClient.put(expiry.client(), expiry);
        if (byClient.size() > MAX_CLIENTS) {
            byClient.remove(Collections.max(byClient.values(), Comparator.comparing(Expiry::end))
                    .client());
        }
    }

    /** Returns the earliest expiry among the clients that are connected, or have connected lately. */
    Optional<Expiry> first(Instant now, Set<String> connected) {
        byClient.values()
                .removeIf(each -> !connected.contains(each.client())
                        && each.seen().plus(REMEMBERED).isBefore(now));
        return byClient.values().stream().min(Comparator.comparing(Expiry::end));
    }
}
