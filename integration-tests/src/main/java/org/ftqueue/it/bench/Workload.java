package org.ftqueue.it.bench;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * What a closed loop does, and how much of it is on the way.
 *
 * @param connections connections, each a client of its own
 * @param outstanding operations on the way over all connections
 * @param operation   starts one operation of a slot; empty for a system that has no such thing
 */
record Workload(
        String name,
        int connections,
        int outstanding,
        Function<Target, Optional<IntFunction<CompletableFuture<?>>>> operation) {

    static final Workload PIPELINED =
            new Workload("push, 64 connections, 4,096 in flight", 64, 4096, target -> Optional.of(target::push));
    static final Workload PUSH_AND_POP = new Workload("push and pop in turn, 64 clients", 64, 64, Workload::pairs);
    static final List<Workload> ALL = List.of(
            new Workload("push, 1 client", 1, 1, target -> Optional.of(target::push)),
            new Workload("push, 64 clients", 64, 64, target -> Optional.of(target::push)),
            PIPELINED,
            PUSH_AND_POP,
            new Workload("9 reads to 1 push, 64 clients", 64, 64, Workload::mostlyReads));

    private static Optional<IntFunction<CompletableFuture<?>>> pairs(Target target) {
        return target instanceof Target.Queues queues
                ? Optional.of(slot -> queues.push(slot).thenCompose(pushed -> queues.pop(slot)))
                : Optional.empty();
    }

    private static Optional<IntFunction<CompletableFuture<?>>> mostlyReads(Target target) {
        AtomicInteger turn = new AtomicInteger();
        return target instanceof Target.Readable readable
                ? Optional.of(slot -> turn.incrementAndGet() % 10 == 0 ? readable.push(slot) : readable.read(slot))
                : Optional.empty();
    }
}
