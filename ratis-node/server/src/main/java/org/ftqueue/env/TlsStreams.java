package org.ftqueue.env;

import io.netty.buffer.ByteBufAllocator;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.ftqueue.internal.env.TlsEngines;
import org.ftqueue.tls.Tls;

/**
 * TLS over a connection that blocks, by the same library as over others. Sockets with TLS are the JDK's own, whose AES is slow where
 * only the first-tier compiler is on. One thread at a time reads, and one writes.
 */
public final class TlsStreams {
    /** Records that go out together. */
    private static final int RECORDS = 4;

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final SSLEngine engine;
    private final InputStream from;
    private final OutputStream to;
    private final ReentrantLock writing = new ReentrantLock();

    /** Bytes that came, from its position to its limit. The reader's. */
    private ByteBuffer received;

    /** What they say, as far as nobody has read it. The reader's. */
    private ByteBuffer opened;

    /** The handshake is over. The reader's. */
    private boolean shaken;

    /** Has room for any record when it is empty. Guarded by {@link #writing}. */
    private final ByteBuffer sealed;

    private TlsStreams(SSLEngine engine, InputStream from, OutputStream to) {
        this.engine = engine;
        this.from = from;
        this.to = to;
        int packet = engine.getSession().getPacketBufferSize();
        this.received = ByteBuffer.allocate(packet).limit(0);
        this.opened = ByteBuffer.allocate(engine.getSession().getApplicationBufferSize())
                .limit(0);
        this.sealed = ByteBuffer.allocate(RECORDS * packet);
    }

    /** For a connection to a node. */
    public static TlsStreams toNode(Tls tls, InputStream from, OutputStream to) {
        return new TlsStreams(TlsEngines.toNode(tls, ByteBufAllocator.DEFAULT), from, to);
    }

    /** For a caller that is asked for a certificate. */
    public static TlsStreams toCaller(Tls tls, InputStream from, OutputStream to) {
        return new TlsStreams(TlsEngines.toCaller(tls, ByteBufAllocator.DEFAULT), from, to);
    }

    /** @throws IOException if it fails; the other side has been told */
    public void handshake() throws IOException {
        try {
            engine.beginHandshake();
            HandshakeStatus next = engine.getHandshakeStatus();
            while (next != HandshakeStatus.FINISHED && next != HandshakeStatus.NOT_HANDSHAKING) {
                next = switch (next) {
                    case NEED_WRAP -> seal(NOTHING);
                    case NEED_TASK -> afterTasks();
                    default -> open();
                };
            }
            shaken = true;
        } catch (SSLException e) {
            sayGoodbye();
            throw e;
        }
    }

    /** After a failure the engine has one thing left to say: what it did not like. */
    private void sayGoodbye() {
        try {
            seal(NOTHING);
        } catch (IOException said) {
            // It was said already, or nobody listens.
        }
    }

    /** Once the handshake is over. */
    public SSLSession session() {
        return engine.getSession();
    }

    public InputStream input() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                while (length > 0 && !opened.hasRemaining()) {
                    if (engine.isInboundDone()) {
                        return -1;
                    }
                    answer(open());
                }
                int count = Math.min(length, opened.remaining());
                opened.get(bytes, offset, count);
                return count;
            }
        };
    }

    public OutputStream output() {
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                seal(ByteBuffer.wrap(bytes, offset, length));
            }
        };
    }

    /**
     * A side may want new keys later, and both have to change them. Where somebody writes, that goes along; to wait for it here
     * would block both sides for ever when each waits for the other to read.
     */
    private void answer(HandshakeStatus wanted) throws IOException {
        HandshakeStatus next = wanted;
        while (next == HandshakeStatus.NEED_TASK || next == HandshakeStatus.NEED_WRAP && writing.tryLock()) {
            if (next == HandshakeStatus.NEED_TASK) {
                next = afterTasks();
            } else {
                try {
                    next = seal(NOTHING);
                } finally {
                    writing.unlock();
                }
            }
        }
    }

    private HandshakeStatus afterTasks() {
        Runnable task;
        while ((task = engine.getDelegatedTask()) != null) {
            task.run();
        }
        return engine.getHandshakeStatus();
    }

    /** Opens one record more, and waits for its bytes if need be. */
    private HandshakeStatus open() throws IOException {
        while (true) {
            opened.clear();
            SSLEngineResult result;
            try {
                result = engine.unwrap(received, opened);
            } finally {
                opened.flip();
            }
            switch (result.getStatus()) {
                case BUFFER_UNDERFLOW -> {
                    // After a task the engine may go on with what it has, and the other side wait for what that leads
                    // to.
                    if (!shaken && result.getHandshakeStatus() != HandshakeStatus.NEED_UNWRAP) {
                        return result.getHandshakeStatus();
                    }
                    receive();
                }
                case BUFFER_OVERFLOW ->
                    opened = ByteBuffer.allocate(2 * opened.capacity()).limit(0);
                default -> {
                    return result.getHandshakeStatus();
                }
            }
        }
    }

    private void receive() throws IOException {
        received.compact();
        if (!received.hasRemaining()) {
            received = ByteBuffer.allocate(2 * received.capacity()).put(received.flip());
        }
        int count = from.read(received.array(), received.position(), received.remaining());
        received.position(received.position() + Math.max(0, count)).flip();
        if (count < 0 && !shaken) {
            throw new EOFException("the other side closed the connection during the handshake");
        }
        if (count < 0) {
            // Fails if the other side did not say that this is the end.
            engine.closeInbound();
        }
    }

    /** Sends all of it; something of the handshake, if there is nothing to be sent. */
    private HandshakeStatus seal(ByteBuffer content) throws IOException {
        writing.lock();
        try {
            SSLEngineResult result;
            do {
                result = engine.wrap(content, sealed);
                if (result.getStatus() == SSLEngineResult.Status.CLOSED && content.hasRemaining()) {
                    throw new SSLException("the connection was closed");
                }
                if (result.getStatus() == SSLEngineResult.Status.BUFFER_OVERFLOW) {
                    flush();
                }
            } while (content.hasRemaining() || result.getStatus() == SSLEngineResult.Status.BUFFER_OVERFLOW);
            flush();
            return result.getHandshakeStatus();
        } finally {
            writing.unlock();
        }
    }

    private void flush() throws IOException {
        to.write(sealed.array(), 0, sealed.position());
        sealed.clear();
    }
}
