package org.ftqueue.env;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.ftqueue.env.SocketTable.Ends;
import org.ftqueue.env.SocketTable.Row;
import org.ftqueue.internal.env.DaemonThreads;
import org.jspecify.annotations.Nullable;

/**
 * Finds the users who own sockets, on a thread of its own. One reading of the tables answers all questions that were asked before it
 * began. A later question waits for the next reading, because an older row with the same addresses could be another socket's.
 * Thread-safe.
 */
final class SocketOwners {
    /** More than a node accepts during one reading, also when all clients of a large cluster reconnect together. */
    static final int MAX_WAITING = 16_384;

    /** A socket that so many readings lack does not exist; one reading can skip its row. */
    static final int READINGS = 4;

    private static final long IDLE_SECONDS = 10;

    private static @Nullable SocketOwners ofProcess;

    /** The table that had the last answer comes first: callers tend to be of one kind. Confined to the reading thread. */
    private final List<SocketTable> tables;

    private final Executor thread;

    /** Guarded by this, as the next two. */
    private List<Question> next = new ArrayList<>();

    private int waiting;
    private boolean reading;

    private record Question(Ends socket, int readings, CompletableFuture<Optional<Row>> owner) {}

    SocketOwners(List<SocketTable> tables, Executor thread) {
        this.tables = new ArrayList<>(tables);
        this.thread = thread;
    }

    /** Returns the instance that all listeners of this process share. */
    static synchronized SocketOwners ofProcess() throws IOException {
        List<Path> files = SocketTable.files();
        if (files.isEmpty()) {
            return new SocketOwners(List.of(), task -> DaemonThreads.start("socket-owners", task));
        }
        if (ofProcess == null) {
            List<SocketTable> tables = new ArrayList<>();
            for (Path file : files) {
                tables.add(SocketTable.keptOpen(file));
            }
            ofProcess = new SocketOwners(
                    tables,
                    new ThreadPoolExecutor(
                            0,
                            1,
                            IDLE_SECONDS,
                            TimeUnit.SECONDS,
                            new LinkedBlockingQueue<>(),
                            DaemonThreads.named("socket-owners")));
        }
        return ofProcess;
    }

    /**
     * Returns the row of a socket; empty if this network namespace has no such socket. Does not block. The result fails if a table
     * cannot be read, or if {@link #MAX_WAITING} questions wait.
     */
    synchronized CompletableFuture<Optional<Row>> of(Ends socket) {
        if (waiting >= MAX_WAITING) {
            return CompletableFuture.failedFuture(
                    new IOException(MAX_WAITING + " connections already wait for that check"));
        }
        if (!reading) {
            try {
                thread.execute(this::answerAll);
            } catch (OutOfMemoryError noThreadLeft) {
                return CompletableFuture.failedFuture(noThreadLeft);
            }
            reading = true;
        }
        Question question = new Question(socket, 1, new CompletableFuture<>());
        next.add(question);
        waiting++;
        return question.owner();
    }

    private void answerAll() {
        for (List<Question> asked = take(); !asked.isEmpty(); asked = take()) {
            Map<Ends, List<Question>> open = new HashMap<>();
            asked.forEach(question -> open.computeIfAbsent(question.socket(), first -> new ArrayList<>())
                    .add(question));
            try {
                read(open);
                open.values().stream().flatMap(List::stream).forEach(this::missed);
            } catch (IOException | RuntimeException | OutOfMemoryError e) {
                open.values().stream()
                        .flatMap(List::stream)
                        .forEach(question -> ended(question).completeExceptionally(e));
            }
        }
    }

    private synchronized List<Question> take() {
        List<Question> asked = next;
        next = new ArrayList<>();
        reading = !asked.isEmpty();
        return asked;
    }

    /** Answers and removes the questions whose rows it finds. */
    private void read(Map<Ends, List<Question>> open) throws IOException {
        BitSet ports = new BitSet();
        open.keySet().forEach(socket -> ports.set(socket.remote().getPort()));
        for (int i = 0; i < tables.size() && !open.isEmpty(); i++) {
            tables.get(i).read(ports::get, row -> {
                List<Question> found = open.remove(row.ends());
                if (found != null) {
                    found.forEach(question -> ended(question).complete(Optional.of(row)));
                }
                return !open.isEmpty();
            });
            if (open.isEmpty()) {
                Collections.swap(tables, 0, i);
            }
        }
    }

    private void missed(Question question) {
        if (question.readings() == READINGS) {
            ended(question).complete(Optional.empty());
        } else {
            synchronized (this) {
                next.add(new Question(question.socket(), question.readings() + 1, question.owner()));
            }
        }
    }

    private synchronized CompletableFuture<Optional<Row>> ended(Question question) {
        waiting--;
        return question.owner();
    }
}
