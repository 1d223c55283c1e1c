package org.ftqueue.statemachine.queue;

import java.util.concurrent.CompletableFuture;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.Chunks;
import org.ftqueue.statemachine.queue.state.QueueChanges;

/** For machines on whose node nobody waits. */
public final class Ignored {
    /** Forgets each chunk at once. */
    public static final Chunks CHUNKS = new Chunks() {
        @Override
        public void add(ChunkName name, byte[] bytes) {}

        @Override
        public CompletableFuture<byte[]> read(ChunkName name) {
            return NONE.read(name);
        }

        @Override
        public CompletableFuture<byte[]> read(ChunkName name, int offset, int length, int crc) {
            return NONE.read(name);
        }
    };

    public static final QueueChanges CHANGES = new QueueChanges() {
        @Override
        public void itemsArrived(int queueId) {}

        @Override
        public void queueDestroyed(int queueId) {}
    };

    private Ignored() {}
}
