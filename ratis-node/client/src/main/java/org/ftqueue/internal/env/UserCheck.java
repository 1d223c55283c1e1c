package org.ftqueue.internal.env;

import io.netty.util.AttributeKey;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Decides whether a server without TLS serves the user at the other end of one connection. Thread-safe. */
@FunctionalInterface
public interface UserCheck {
    /** Set on an accepted channel before its first event; absent if every user is served. */
    AttributeKey<UserCheck> KEY = AttributeKey.valueOf("userCheck");

    /** Serves every user. */
    UserCheck NONE = shown -> CompletableFuture.completedFuture(Optional.empty());

    /**
     * Returns the line for a caller who is refused, and logs it; empty if the caller is served. Does not block. The result is complete at
     * once for a caller with the secret, and otherwise completes on any thread. It fails if the caller cannot be checked now; close the
     * connection then, and the caller tries again.
     *
     * @param shown a text of the caller that may contain the {@link UserSecret} or a proof of it; a wrong one counts as none
     */
    CompletableFuture<Optional<String>> refusal(String shown);

    /** Returns whether a text contains the secret of the server's user. */
    default boolean isSecretIn(String shown) {
        return false;
    }

    /** Returns whether only callers with the secret are served, because the system does not name the owner of a connection. */
    default boolean needsSecret() {
        return false;
    }
}
