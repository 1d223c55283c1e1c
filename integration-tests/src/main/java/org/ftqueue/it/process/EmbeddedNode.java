package org.ftqueue.it.process;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.apache.ratis.util.ExitUtils;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.node.FtqNode;
import org.ftqueue.node.StartMode;

/**
 * One run of a node in this JVM, which {@link NodeProcess} treats as a process. It can only be stopped in order. If it halts, it
 * has an exit code, and the JVM goes on. Its file has only its start and its end; its other lines go to this JVM's log. Thread-safe.
 */
final class EmbeddedNode extends Process {
    static {
        ExitUtils.disableSystemExit();
    }

    private final Path log;
    /** The first cause of its end decides the code. */
    private final CompletableFuture<Integer> exitCode = new CompletableFuture<>();

    private final CountDownLatch closed = new CountDownLatch(1);

    private EmbeddedNode(Path log) {
        this.log = log;
    }

    /** Returns at once. The flags are those of {@code ftq node start} for an empty directory. */
    static Process start(ClusterConfig config, NodeId id, List<String> flags, Path log) {
        StartMode mode = flags.contains("--join")
                ? StartMode.JOIN
                : flags.contains("--bootstrap") ? StartMode.BOOTSTRAP : StartMode.REFUSE;
        EmbeddedNode node = new EmbeddedNode(log);
        node.write("node " + id + " starts in the test's JVM, which logs to target/nodes-*.log");
        DaemonThreads.start("run-" + id, () -> node.run(config, id, mode));
        return node;
    }

    private void run(ClusterConfig config, NodeId id, StartMode mode) {
        try {
            FtqNode node = FtqNode.start(config, id, mode, this::write, Clock.system(), this::halt);
            write("node " + id + NodeStart.STARTED + "its ports are open");
            var unused = exitCode.thenRun(() -> DaemonThreads.start("stop-" + id, node::close));
            node.awaitStopped();
        } catch (InterruptedException | RuntimeException e) {
            write(e.toString());
        } finally {
            exitCode.complete(FtqNode.EXIT_CANNOT_START);
            closed.countDown();
        }
    }

    private void halt(int code) {
        exitCode.complete(code);
        throw new IllegalStateException("the node has halted with code " + code);
    }

    private void write(String line) {
        try {
            Files.writeString(log, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void destroy() {
        exitCode.complete(0);
    }

    @Override
    public int waitFor() throws InterruptedException {
        closed.await();
        return exitValue();
    }

    @Override
    public int exitValue() {
        if (closed.getCount() > 0) {
            throw new IllegalThreadStateException("the node still runs");
        }
        return exitCode.join();
    }

    @Override
    public long pid() {
        return ProcessHandle.current().pid();
    }

    @Override
    public OutputStream getOutputStream() {
        return OutputStream.nullOutputStream();
    }

    @Override
    public InputStream getInputStream() {
        return InputStream.nullInputStream();
    }

    @Override
    public InputStream getErrorStream() {
        return InputStream.nullInputStream();
    }
}
