package org.ftqueue.shell.environment;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The Unix socket on which one run of a program hands its checkpoints and progress to the worker; {@link OwnWorker} is the other end. Only
 * the worker's user can reach it. A request is words with NUL between them, up to the end of the input. Confined to the run's thread.
 */
public final class RunSocket implements AutoCloseable {
    public static final String VARIABLE = "FTQ_WORKER_SOCKET";
    public static final String LEASE_VARIABLE = "FTQ_LEASE";
    public static final String CHECKPOINT = "checkpoint";
    public static final String PROGRESS = "progress";

    /** Any other answer is an error message. */
    public static final String ACCEPTED = "ok";

    /** More than any checkpoint has with its pushes, so a request that is cut here is too large. */
    private static final int MAX_BYTES = 2 << 20;

    private final Path file;
    private final Optional<ServerSocketChannel> listener;
    private @Nullable SocketChannel caller;

    /** Listens in a new temporary directory whose name begins so. */
    public RunSocket(String prefix) throws IOException {
        file = Files.createTempDirectory(prefix).resolve("socket");
        listener = listen(file);
    }

    /** Where that fails, as for a path that is too long, programs without checkpoints still run, and the others get an error. */
    private static Optional<ServerSocketChannel> listen(Path file) throws IOException {
        ServerSocketChannel channel = null;
        try {
            channel = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
            channel.bind(UnixDomainSocketAddress.of(file)).configureBlocking(false);
            return Optional.of(channel);
        } catch (IOException | UnsupportedOperationException unusable) {
            if (channel != null) {
                channel.close();
            }
            return Optional.empty();
        }
    }

    /** Returns the value for {@link #VARIABLE}. */
    public Path file() {
        return file;
    }

    /** Returns the next request; empty if none has begun. Its sender waits until {@link #answer} or {@link #close}. */
    public Optional<List<String>> poll() throws IOException {
        SocketChannel next = listener.isPresent() ? listener.get().accept() : null;
        if (next == null) {
            return Optional.empty();
        }
        caller = next;
        try {
            return Optional.of(List.of(read(next).split("\0", -1)));
        } catch (IOException goneOrInterrupted) {
            next.close();
            return Optional.empty();
        }
    }

    /** Answers the last request, unless its sender has gone. */
    public void answer(String text) {
        try (SocketChannel waiting = caller) {
            if (waiting != null) {
                write(waiting, text);
            }
        } catch (IOException gone) {
            // The program has ended its command.
        }
    }

    static String read(SocketChannel from) throws IOException {
        return new String(Channels.newInputStream(from).readNBytes(MAX_BYTES), StandardCharsets.UTF_8);
    }

    static void write(SocketChannel to, String text) throws IOException {
        Channels.newOutputStream(to).write(text.getBytes(StandardCharsets.UTF_8));
        to.shutdownOutput();
    }

    @Override
    public void close() throws IOException {
        answer("the run has ended");
        // No exception for these: the program has run already.
        file.toFile().delete();
        file.toFile().getParentFile().delete();
        if (listener.isPresent()) {
            listener.get().close();
        }
    }
}
