package org.ftqueue.shell.command.backup;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.ftqueue.admin.StateReader;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.internal.cluster.StateCopy;
import org.ftqueue.node.backup.BackupFile;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.Failures;

/** The state of one node, piece by piece; the next piece is on its way while one is written. */
final class StateSource implements BackupFile.Source, AutoCloseable {
    private static final Duration BETWEEN_QUESTIONS = Duration.ofMillis(20);

    private final StateReader reader;
    private final NodeStatus node;
    private final StateCopy copy;
    private CompletableFuture<byte[]> coming;
    private long offset;

    private StateSource(StateReader reader, NodeStatus node, StateCopy copy) {
        this.reader = reader;
        this.node = node;
        this.copy = copy;
        this.coming = reader.read(0);
    }

    /** Nodes in the order in which they should be asked: followers first, because a leader has enough to do. */
    static List<ClusterView.Member> candidates(ClusterView view) {
        return view.members().stream()
                .filter(member -> member.status().isPresent())
                .sorted(Comparator.comparing((ClusterView.Member member) ->
                                member.status().get().role().equals("leader"))
                        .thenComparing(member -> -member.status().get().appliedIndex()))
                .toList();
    }

    /**
     * Waits until the node has copied its state as it is at this index or later.
     *
     * @param patience for the node to get to this index, and for each answer; not for the copying
     * @throws RejectedException if it does not get there, or cannot
     */
    static StateSource open(ClusterView.Member member, long index, Duration patience) throws InterruptedException {
        StateReader reader = StateReader.connect(member.address(), patience);
        long deadlineNanos = System.nanoTime() + patience.toNanos();
        try {
            while (true) {
                try {
                    StateCopy copy = get(reader.copy(index));
                    if (copy.complete()) {
                        return new StateSource(reader, member.status().orElseThrow(), copy);
                    }
                } catch (RejectedException refusal) {
                    if (refusal.reason() != Reason.NO_SUCH_POSITION || System.nanoTime() > deadlineNanos) {
                        throw refusal;
                    }
                }
                TimeUnit.NANOSECONDS.sleep(BETWEEN_QUESTIONS.toNanos());
            }
        } catch (RuntimeException | InterruptedException e) {
            reader.close();
            throw e;
        }
    }

    NodeStatus node() {
        return node;
    }

    StateCopy copy() {
        return copy;
    }

    /** How much of it has come. */
    long offset() {
        return offset;
    }

    @Override
    public byte[] next() throws InterruptedException {
        byte[] piece = get(coming);
        offset += piece.length;
        coming = offset < copy.bytes() ? reader.read(offset) : CompletableFuture.completedFuture(new byte[0]);
        return piece;
    }

    /** Tells the node that the backup is on disk, by reading the empty piece at the end. Returns whether the node heard it. */
    boolean confirm() throws InterruptedException {
        try {
            reader.read(offset).get();
            return true;
        } catch (ExecutionException gone) {
            return false;
        }
    }

    private static <T> T get(CompletableFuture<T> answer) throws InterruptedException {
        try {
            return answer.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw Failures.of(e);
        }
    }

    @Override
    public void close() {
        reader.close();
    }
}
