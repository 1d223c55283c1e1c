package org.ftqueue.ordering.raft.transfer;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.ftqueue.internal.cluster.CopyProgress;
import org.ftqueue.ordering.ChunkList;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.raft.chunk.ChunkStore;
import org.ftqueue.ordering.raft.disk.SnapshotFile;
import org.ftqueue.ordering.raft.rpc.SnapshotChunks;
import org.ftqueue.ordering.raft.transfer.Messages.Stage;

/**
 * The leader's side of catching up, for one follower and one attempt: names the chunks of the newest snapshot, in rounds, until little
 * is missing. Only the last round keeps anything, so a copy that takes hours does not keep a drain from freeing the disk. A round goes
 * from the newest chunk to the oldest, which consumers may spare it. Confined to one thread, except {@link #progress}.
 */
final class CopyRounds {
    /** A round in which the follower lacked no more is followed by the last one. */
    private static final long LITTLE_BYTES = 64 << 20;

    /** The follower answers after a second, unless it waits for silent nodes or its disk. */
    private static final int PULL_MILLIS = 120_000;

    private final Peers peers;
    private final ChunkStore store;
    private final RaftPeer follower;
    private final Supplier<List<Source>> sources;
    private final Supplier<List<RaftPeerId>> down;
    private final Supplier<SnapshotInfo> newest;
    private final BooleanSupplier wanted;

    /** The members that were found to be down. They are still asked, but no chunk waits for their answer. */
    private final Set<RaftPeerId> passedOver = new HashSet<>();

    private SnapshotInfo snapshot;
    private ChunkList list = ChunkList.EMPTY;
    private long doneBytes;
    private volatile CopyProgress progress = new CopyProgress(0, 0);

    /**
     * @param sources asked before each message
     * @param down    returns the members that the follower is not to wait for; asked when it waits, and may block
     */
    CopyRounds(
            Peers peers,
            ChunkStore store,
            RaftPeer follower,
            Supplier<List<Source>> sources,
            Supplier<List<RaftPeerId>> down,
            Supplier<SnapshotInfo> newest,
            BooleanSupplier wanted) {
        this.peers = peers;
        this.store = store;
        this.follower = follower;
        this.sources = sources;
        this.down = down;
        this.newest = newest;
        this.wanted = wanted;
        this.snapshot = newest.get();
    }

    /** Returns how far the present round is. Any thread. */
    CopyProgress progress() {
        return progress;
    }

    /** Does what {@link SnapshotChunks#copyTo} says. Sends nothing if the snapshot names no chunk, as below level 3. */
    Closeable run(SnapshotChunks.Choice choice) throws IOException {
        list = listOf(snapshot);
        long before = Long.MAX_VALUE;
        // A follower that gains nothing in a round would gain nothing in the next either.
        for (long lacked = earlyRound(); lacked > LITTLE_BYTES && lacked < before; lacked = earlyRound()) {
            before = lacked;
        }
        ChunkStore.Hold hold = holdNewest();
        try {
            choice.keep(snapshot);
            lastRound();
            return hold::close;
        } catch (IOException | RuntimeException e) {
            hold.close();
            throw e;
        }
    }

    /** Returns the bytes that the follower lacked. */
    private long earlyRound() throws IOException {
        long lacked = 0;
        long below = Long.MAX_VALUE;
        doneBytes = 0;
        while (true) {
            refresh();
            List<ChunkName> rest = namesBelow(below);
            if (rest.isEmpty()) {
                return lacked;
            }
            Messages.Pulled pulled = pull(Stage.EARLY_ROUND, rest);
            lacked += pulled.lackedBytes();
            below = rest.get(rest.size() - pulled.done()).number();
        }
    }

    private void lastRound() throws IOException {
        Stage stage = Stage.LAST_ROUND_BEGINS;
        doneBytes = 0;
        for (List<ChunkName> rest = list.names(); !rest.isEmpty(); stage = Stage.LAST_ROUND) {
            Messages.Pulled pulled = pull(stage, rest);
            if (pulled.waitsFor().isEmpty()) {
                rest = rest.subList(0, rest.size() - pulled.done());
            } else if (!passedOver.addAll(down.get())) {
                throw new IOException(pulled.waitsFor());
            }
        }
    }

    @SuppressWarnings("try") // The first hold bridges the time in which the list is read.
    private ChunkStore.Hold holdNewest() throws IOException {
        try (ChunkStore.Hold all = store.hold()) {
            refresh();
            return store.hold(list);
        }
    }

    private void refresh() throws IOException {
        SnapshotInfo now = newest.get();
        if (now.getIndex() != snapshot.getIndex()) {
            list = listOf(now);
            snapshot = now;
        }
    }

    static ChunkList listOf(SnapshotInfo info) throws IOException {
        return new SnapshotFile(info.getFiles().get(0).getPath(), info.getTerm(), info.getIndex()).chunks();
    }

    private List<ChunkName> namesBelow(long number) {
        int found = Collections.binarySearch(list.names(), new ChunkName(number, 1, Integer.MIN_VALUE));
        return list.names().subList(0, found < 0 ? -found - 1 : found);
    }

    /** Asks the follower to fetch the last chunks of {@code rest}, as many as one message can name, the newest first. */
    private Messages.Pulled pull(Stage stage, List<ChunkName> rest) throws IOException {
        if (!wanted.getAsBoolean()) {
            throw new IOException("the copying was stopped");
        }
        progress = new CopyProgress(doneBytes, doneBytes + bytesOf(rest));
        int from = Math.max(0, rest.size() - Messages.MAX_NAMES);
        List<ChunkName> names = new ArrayList<>(rest.subList(from, rest.size()));
        Collections.reverse(names);
        Messages.Pull pull = new Messages.Pull(
                stage,
                presentSources(),
                names,
                rangeOf(from, rest.size()),
                snapshot.getFiles().get(0).getFileSize());
        Messages.Pulled pulled = Messages.Pulled.decode(peers.call(follower, Messages.encode(pull), PULL_MILLIS));
        if (pulled.done() < 1 || pulled.done() > names.size()) {
            throw new IOException(
                    "it answers that it has dealt with " + pulled.done() + " of " + names.size() + " chunks");
        }
        doneBytes += bytesOf(names.subList(0, pulled.done()));
        return pulled;
    }

    private List<Source> presentSources() {
        return sources.get().stream()
                .map(source -> passedOver.contains(source.peer().getId()) ? new Source(source.peer(), false) : source)
                .toList();
    }

    /** Returns the numbers that a part of the list stands for. Those of all parts cover every chunk that the state has made. */
    private Messages.Range rangeOf(int from, int to) {
        List<ChunkName> names = list.names();
        return new Messages.Range(
                from == 0 ? 1 : names.get(from).number(),
                to == names.size() ? list.lastNumber() : names.get(to).number() - 1);
    }

    private static long bytesOf(List<ChunkName> names) {
        return names.stream().mapToLong(ChunkName::length).sum();
    }
}
