package org.ftqueue.env;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Bounds how many callers over TLS are strangers still, in all and from one address: until it is known who they are, anybody can
 * make this process spend memory and time. Thread-safe.
 */
final class Handshakes {
    /** Even all clients of a large cluster, which come back together, take a few seconds only. */
    static final int MOST = 2_000;

    static final int MOST_OF_ONE_ADDRESS = 500;

    private final Map<Object, Integer> strangers = new HashMap<>();
    private int count;

    /** @return empty if there are too many */
    synchronized Optional<Begun> begin(SocketAddress caller) {
        Object host = caller instanceof InetSocketAddress address ? address.getAddress() : "";
        if (count >= MOST || strangers.getOrDefault(host, 0) >= MOST_OF_ONE_ADDRESS) {
            return Optional.empty();
        }
        count++;
        strangers.merge(host, 1, Integer::sum);
        return Optional.of(new Begun(host));
    }

    private synchronized void ended(Object host) {
        count--;
        strangers.computeIfPresent(host, (key, value) -> value == 1 ? null : value - 1);
    }

    /** One of them. */
    final class Begun {
        private final Object host;
        private final AtomicBoolean over = new AtomicBoolean();

        private Begun(Object host) {
            this.host = host;
        }

        /** Idempotent. */
        void end() {
            if (over.compareAndSet(false, true)) {
                ended(host);
            }
        }
    }
}
