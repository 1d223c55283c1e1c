package org.ftqueue.internal.env;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.concurrent.CompletableFuture;

/** Knows every host by the same addresses, or none, or does not answer. */
public final class FakeNameService implements NameResolver.Lookup {
    private volatile CompletableFuture<InetAddress[]> answer = new CompletableFuture<>();

    @Override
    public InetAddress[] addresses(String host) throws UnknownHostException {
        try {
            return answer.join();
        } catch (RuntimeException none) {
            throw new UnknownHostException(host);
        }
    }

    /** Answers those who wait, and whoever comes. */
    public void answer(InetAddress... addresses) {
        CompletableFuture<InetAddress[]> before = answer;
        answer = CompletableFuture.completedFuture(addresses);
        before.complete(addresses);
    }

    /** Knows no host. */
    public void forget() {
        answer = CompletableFuture.failedFuture(new UnknownHostException());
    }

    public void hang() {
        answer = new CompletableFuture<>();
    }
}
