package org.ftqueue.ordering.raft;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.statemachine.StateMachine;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.ordering.raft.disk.RaftDirectory;

/** Holds the threads of a running engine where a hanging disk would, until it is closed. */
public final class HangingDisk implements AutoCloseable {
    private final CompletableFuture<Void> works = new CompletableFuture<>();
    private final List<Path> pipes = new ArrayList<>();

    /** Neither the log nor the applied mark can be written. */
    public void writes(RaftEngine engine) throws ReflectiveOperationException {
        log(engine.division().orElseThrow());
        mark(engine);
    }

    /** No fsync of the log returns. */
    void log(RaftServer.Division division) throws ReflectiveOperationException {
        Object worker = read(division.getRaftLog(), "fileLogWorker");
        StateMachine.DataApi hanging = TestServer.onDisk(() -> works).data();
        field(worker, "stateMachine")
                .set(
                        worker,
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {StateMachine.class},
                                (proxy, method, arguments) -> method.getName().equals("data")
                                        ? hanging
                                        : method.invoke(division.getStateMachine(), arguments)));
    }

    /** No write of the applied mark returns, which is the only write of an idle node. */
    void mark(RaftEngine engine) throws ReflectiveOperationException {
        monitor(read(read(engine, "disk"), "mark"));
    }

    /** The apply thread stops at its next entry, as it does behind the writer of chunks. */
    void apply(RaftServer.Division division) throws ReflectiveOperationException {
        monitor(read(division.getStateMachine(), "cut"));
    }

    /** The engine's timer runs nothing. */
    void timer(RaftEngine engine) throws ReflectiveOperationException {
        ((Executor) read(engine, "timer")).execute(works::join);
    }

    /** The next write of term and vote blocks, and fails at the end: its temporary file is a pipe without a reader. */
    void vote(RaftDirectory directory) throws Exception {
        Path pipe = directory.root().resolve("current/raft-meta.tmp");
        ThreeEngines.await()
                .until(() ->
                        new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor() == 0);
        pipes.add(pipe);
    }

    /** Returns once another thread holds this monitor. */
    void monitor(Object lock) {
        CompletableFuture<Void> held = new CompletableFuture<>();
        DaemonThreads.start("hanging-disk", () -> {
            synchronized (lock) {
                held.complete(null);
                works.join();
            }
        });
        held.join();
    }

    @Override
    public void close() throws IOException {
        for (Path pipe : pipes) {
            Path moved = Files.move(pipe, pipe.getParent().resolveSibling("pipe"));
            FileChannel.open(moved, StandardOpenOption.READ, StandardOpenOption.WRITE)
                    .close();
        }
        works.complete(null);
    }

    private static Object read(Object owner, String name) throws ReflectiveOperationException {
        return field(owner, name).get(owner);
    }

    private static Field field(Object owner, String name) throws NoSuchFieldException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
