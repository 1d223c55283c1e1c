package org.ftqueue.it.bench.peer;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.it.bench.Target;

/** Persistent messages with publisher confirms. */
record RabbitTarget(List<RabbitChannel> channels) implements Target.OfItems, Target.Workers, Target.Purgeable {
    @Override
    public CompletableFuture<?> push(int slot, byte[] item) {
        return channels.get(slot % channels.size()).publish(item);
    }

    @Override
    public CompletableFuture<?> work(int slot) {
        return channels.get(slot % channels.size()).work();
    }

    @Override
    public void purge() throws IOException {
        channels.get(0).purge();
    }

    @Override
    public void close() {
        channels.forEach(RabbitChannel::close);
    }
}
