package org.ftqueue.edge.chat;

import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.internal.env.Randomness;

/** Salts that do not come until they are let, and so hold the thread that hashes passwords. */
public final class SlowSalts implements Randomness {
    final CompletableFuture<Void> asked = new CompletableFuture<>();
    private final CompletableFuture<Void> let = new CompletableFuture<>();

    public void let() {
        let.complete(null);
    }

    @Override
    public byte[] bytes(int count) {
        asked.complete(null);
        let.join();
        return new byte[count];
    }

    @Override
    public int below(int bound) {
        throw new AssertionError("salts only");
    }

    @Override
    public UUID uuid() {
        throw new AssertionError("salts only");
    }
}
