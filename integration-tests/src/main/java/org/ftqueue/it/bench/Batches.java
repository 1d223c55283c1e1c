package org.ftqueue.it.bench;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Fills a cluster with what a measurement needs. */
final class Batches {

    private Batches() {}

    /** Starts operations, numbered from 0, so many at once, and the next ones when those are done. */
    static void run(int operations, int atOnce, IntFunction<CompletableFuture<?>> start) {
        for (int first = 0; first < operations; first += atOnce) {
            List<CompletableFuture<?>> started = IntStream.range(first, Math.min(operations, first + atOnce))
                    .mapToObj(start)
                    .toList();
            started.forEach(CompletableFuture::join);
        }
    }
}
