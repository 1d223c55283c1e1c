package org.ftqueue.it.bench.peer;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.apache.zookeeper.AsyncCallback;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.ftqueue.it.bench.Target;

/** The queue of ZooKeeper's recipes: an item is a sequential node below that of its queue. */
final class ZooKeeperTarget implements Target.OfItems, Target.Queues, Target.Readable, Target.Purgeable {
    private static final int QUEUES = 7;
    private static final int SLOTS = 1 << 14;
    private static final int SESSION_MILLIS = 10_000;
    private static final int CONNECT_SECONDS = 30;
    private static final int DELETIONS_AT_ONCE = 2_000;

    private final List<ZooKeeper> clients = new ArrayList<>();

    /** The item that a slot pushed last, for it to take. */
    private final AtomicReferenceArray<String> pushed = new AtomicReferenceArray<>(SLOTS);

    ZooKeeperTarget(String addresses, int connections) throws IOException {
        for (int i = 0; i < connections; i++) {
            clients.add(connect(addresses));
        }
        for (int queue = 0; queue < QUEUES; queue++) {
            create(clients.get(0), path(queue), new byte[0], CreateMode.PERSISTENT)
                    .exceptionally(there -> null)
                    .join();
        }
    }

    private static ZooKeeper connect(String addresses) throws IOException {
        CountDownLatch connected = new CountDownLatch(1);
        ZooKeeper client = new ZooKeeper(addresses, SESSION_MILLIS, event -> {
            if (event.getState() == Watcher.Event.KeeperState.SyncConnected) {
                connected.countDown();
            }
        });
        try {
            if (!connected.await(CONNECT_SECONDS, TimeUnit.SECONDS)) {
                throw new IOException("no ZooKeeper at " + addresses);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
        return client;
    }

    private ZooKeeper client(int slot) {
        return clients.get(slot % clients.size());
    }

    private static String path(int slot) {
        return "/queue-" + slot % QUEUES;
    }

    private static CompletableFuture<String> create(ZooKeeper client, String path, byte[] item, CreateMode mode) {
        CompletableFuture<String> created = new CompletableFuture<>();
        AsyncCallback.StringCallback answered = (code, asked, context, name) -> complete(created, code, name);
        client.create(path, item, ZooDefs.Ids.OPEN_ACL_UNSAFE, mode, answered, null);
        return created;
    }

    private static <T> void complete(CompletableFuture<T> future, int code, T value) {
        if (code == 0) {
            future.complete(value);
        } else {
            future.completeExceptionally(KeeperException.create(KeeperException.Code.get(code)));
        }
    }

    @Override
    public CompletableFuture<?> push(int slot, byte[] item) {
        return create(client(slot), path(slot) + "/", item, CreateMode.PERSISTENT_SEQUENTIAL)
                .thenAccept(name -> pushed.set(slot, name));
    }

    /** Less than a consumer has to do, who must look first what there is. */
    @Override
    public CompletableFuture<?> pop(int slot) {
        CompletableFuture<Void> deleted = new CompletableFuture<>();
        client(slot).delete(pushed.get(slot), -1, (code, path, context) -> complete(deleted, code, null), null);
        return deleted;
    }

    /** A read that sees everything acknowledged before has to ask the leader first. */
    @Override
    public CompletableFuture<?> read(int slot) {
        CompletableFuture<byte[]> read = new CompletableFuture<>();
        client(slot).sync(path(slot), (code, path, context) -> {}, null);
        AsyncCallback.DataCallback answered = (code, path, context, data, stat) -> complete(read, code, data);
        client(slot).getData(path(slot), false, answered, null);
        return read;
    }

    @Override
    public void purge() throws KeeperException, InterruptedException {
        for (int queue = 0; queue < QUEUES; queue++) {
            String parent = path(queue);
            List<Op> deletions = client(0).getChildren(parent, false).stream()
                    .map(item -> Op.delete(parent + "/" + item, -1))
                    .toList();
            for (int from = 0; from < deletions.size(); from += DELETIONS_AT_ONCE) {
                client(0).multi(deletions.subList(from, Math.min(from + DELETIONS_AT_ONCE, deletions.size())));
            }
        }
    }

    @Override
    public void close() {
        for (ZooKeeper client : clients) {
            try {
                client.close();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
