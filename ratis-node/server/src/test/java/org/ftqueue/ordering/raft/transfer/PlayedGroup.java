package org.ftqueue.ordering.raft.transfer;

import java.io.Closeable;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.env.VirtualClock;
import org.ftqueue.observe.EventLog;
import org.ftqueue.ordering.ChunkList;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.raft.chunk.ChunkStore;
import org.ftqueue.ordering.raft.chunk.SimulatedChunkDisk;
import org.ftqueue.ordering.raft.disk.SnapshotFile;

/** Nodes with real stores and exchanges, without Ratis and without a network. n1 leads; n1, n2 and n3 are the members. */
final class PlayedGroup implements AutoCloseable {
    final VirtualClock clock = new VirtualClock();

    /** Sees each message, and can break it or its answer. */
    volatile Link link = (from, to, request, delivery) -> delivery.run();

    /** Null while nobody leads. */
    volatile String leader = "n1";

    private final Path root;
    private final Map<String, Node> running = new ConcurrentHashMap<>();
    private volatile SnapshotInfo newest;
    private int directories;

    interface Delivery {
        ByteString run() throws IOException;
    }

    interface Link {
        ByteString carry(String from, String to, Messages.Request request, Delivery delivery) throws IOException;
    }

    PlayedGroup(Path root) throws IOException {
        this.root = root;
        for (String id : List.of("n1", "n2", "n3")) {
            start(id);
        }
    }

    static RaftPeer peer(String id) {
        return RaftPeer.newBuilder().setId(id).setAddress(id + ":1").build();
    }

    /** Returns the text by which a chunk is found in a file. */
    private static String mark(long number) {
        return "<chunk " + number + ">";
    }

    static byte[] bytes(long number, int length) {
        byte[] bytes = new byte[length];
        byte[] mark = mark(number).getBytes(StandardCharsets.US_ASCII);
        System.arraycopy(mark, 0, bytes, 0, mark.length);
        return bytes;
    }

    /** Returns the names of the chunks from the first number through the last. */
    static List<ChunkName> names(long first, long last, int length) {
        return LongStream.rangeClosed(first, last)
                .mapToObj(number -> ChunkName.of(number, bytes(number, length)))
                .toList();
    }

    /** Starts a node on an empty disk. */
    synchronized Node start(String id) throws IOException {
        return start(id, root.resolve(id + "-" + directories++));
    }

    /** Starts a node on a simulated disk. It has no files that {@link #kill}, {@link #restart} or {@link Node#damage} could use. */
    Node start(String id, SimulatedChunkDisk disk) throws IOException {
        return start(id, null, new ChunkStore(disk, ChunkStore.Listener.NONE));
    }

    private Node start(String id, Path directory) throws IOException {
        return start(id, directory, ChunkStore.at(directory));
    }

    private Node start(String id, Path directory, ChunkStore store) throws IOException {
        Node node = new Node(id, directory, store);
        running.put(id, node);
        return node;
    }

    Node node(String id) {
        return running.get(id);
    }

    /** Stops a node, and returns it. */
    Node stop(String id) {
        Node node = running.remove(id);
        node.exchange.close();
        node.store.close();
        return node;
    }

    /** Starts a stopped node on its disk. */
    Node restart(Node stopped) throws IOException {
        return start(stopped.id, stopped.directory);
    }

    /** Starts the node again on its files as they are now, which nobody has closed. Nothing may be writing them. */
    synchronized Node kill(String id) throws IOException {
        Path left = Files.createDirectories(root.resolve(id + "-" + directories++));
        for (Path file : node(id).files()) {
            Files.copy(file, left.resolve(file.getFileName()));
        }
        stop(id);
        return start(id, left);
    }

    /** Makes a snapshot of these chunks the leader's newest, and returns their list. */
    ChunkList snapshot(List<ChunkName> names) throws IOException {
        ChunkList list =
                new ChunkList(names.isEmpty() ? 0 : names.get(names.size() - 1).number(), names);
        long index = newest == null ? 1 : newest.getIndex() + 1;
        Path file = root.resolve("snapshot.1_" + index);
        try (OutputStream out = Files.newOutputStream(file)) {
            SnapshotFile.write(
                    state -> {
                        DataOutputStream data = new DataOutputStream(state);
                        data.writeInt(0);
                        data.writeInt(ChunkList.SNAPSHOT_FORMAT);
                        data.writeInt(0);
                        list.writeTo(data);
                    },
                    out);
        }
        newest = new SingleFileSnapshotInfo(new FileInfo(file, null), 1, index);
        return list;
    }

    SnapshotInfo newest() {
        return newest;
    }

    static SnapshotFile file(SnapshotInfo snapshot) {
        return new SnapshotFile(snapshot.getFiles().get(0).getPath(), snapshot.getTerm(), snapshot.getIndex());
    }

    /** Copies the chunks from the leader's side, has the follower check them, and returns the snapshot that it may install. */
    SnapshotInfo catchUp(String follower) throws IOException {
        List<SnapshotInfo> chosen = new ArrayList<>();
        Closeable held = node(leader).exchange.copyTo(peer(follower), this::newest, () -> true, chosen::add);
        try (held) {
            node(follower).exchange.requireDurable(file(chosen.get(0)));
            return chosen.get(0);
        }
    }

    @Override
    public void close() {
        List.copyOf(running.keySet()).forEach(this::stop);
    }

    final class Node implements Peers {
        final String id;
        final ChunkStore store;
        final ChunkExchange exchange;
        volatile SpaceReport report = new SpaceReport(0, 1L << 40, 1L << 40);

        /** What its chunk files may take. */
        volatile long diskBytes = 1L << 40;

        private final Path directory;

        Node(String id, Path directory, ChunkStore store) throws IOException {
            this.id = id;
            this.directory = directory;
            this.store = store;
            this.exchange = new ChunkExchange(
                    this,
                    store,
                    () -> report,
                    () -> diskBytes - store.figures().fileBytes() - store.unwrittenBytes(),
                    () -> Optional.ofNullable(newest),
                    clock,
                    new EventLog(new NodeId(id)));
            store.open();
        }

        void put(List<ChunkName> names) throws IOException {
            for (ChunkName name : names) {
                store.put(name, bytes(name.number(), name.length()));
            }
            store.force();
        }

        /** Changes one byte of the chunk in its file. */
        void damage(ChunkName name) throws IOException {
            for (Path file : files()) {
                byte[] content = Files.readAllBytes(file);
                int at = new String(content, StandardCharsets.ISO_8859_1).indexOf(mark(name.number()));
                if (at >= 0) {
                    content[at] ^= 1;
                    Files.write(file, content);
                    return;
                }
            }
            throw new AssertionError(id + " has no file with chunk " + name);
        }

        private List<Path> files() throws IOException {
            if (!Files.isDirectory(directory)) {
                return List.of();
            }
            try (Stream<Path> files = Files.list(directory)) {
                return files.toList();
            }
        }

        @Override
        public RaftPeerId self() {
            return RaftPeerId.valueOf(id);
        }

        @Override
        public List<RaftPeer> members() {
            List<RaftPeer> members = List.of(peer("n1"), peer("n2"), peer("n3"));
            return members.contains(peer(id)) ? members : List.of();
        }

        @Override
        public boolean isLeader(RaftPeerId node) {
            return node.toString().equals(leader) && !members().isEmpty();
        }

        @Override
        public ByteString call(RaftPeer peer, ByteString message, int timeoutMillis) throws IOException {
            String to = peer.getId().toString();
            return link.carry(id, to, Messages.decode(message), () -> {
                Node other = running.get(to);
                if (other == null) {
                    throw new ConnectException(to + " is down");
                }
                return other.exchange.answer(self(), message);
            });
        }
    }
}
