package org.ftqueue.ordering.raft;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.ftqueue.FreePorts;
import org.ftqueue.internal.env.DaemonThreads;

/** A second address of a server on this machine, over which each connection to it carries only so many bytes a second. */
final class NarrowLink implements AutoCloseable {
    private static final int PIECE_BYTES = 1 << 14;

    private final ServerSocket listening = new ServerSocket(FreePorts.take(), 50, InetAddress.getLoopbackAddress());
    private final int target;
    private final int bytesPerSecond;

    NarrowLink(int target, int bytesPerSecond) throws IOException {
        this.target = target;
        this.bytesPerSecond = bytesPerSecond;
        thread(this::accept);
    }

    int port() {
        return listening.getLocalPort();
    }

    private void accept() {
        while (!listening.isClosed()) {
            try {
                Socket caller = listening.accept();
                thread(() -> join(caller));
            } catch (IOException closed) {
                // The loop ends.
            }
        }
    }

    private void join(Socket caller) {
        try (caller;
                Socket server = new Socket(InetAddress.getLoopbackAddress(), target)) {
            caller.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            thread(() -> pass(server, caller, 0));
            pass(caller, server, TimeUnit.SECONDS.toNanos(1) / bytesPerSecond);
        } catch (IOException gone) {
            // Both are closed.
        }
    }

    private static void pass(Socket from, Socket to, long nanosPerByte) {
        byte[] piece = new byte[PIECE_BYTES];
        try (from;
                to) {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            for (int read = in.read(piece); read >= 0; read = in.read(piece)) {
                LockSupport.parkNanos(read * nanosPerByte);
                out.write(piece, 0, read);
            }
        } catch (IOException gone) {
            // Both are closed.
        }
    }

    private static void thread(Runnable task) {
        DaemonThreads.start("narrow-link", task);
    }

    @Override
    public void close() throws IOException {
        listening.close();
    }
}
