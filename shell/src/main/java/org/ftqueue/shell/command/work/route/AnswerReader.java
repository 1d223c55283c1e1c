package org.ftqueue.shell.command.work.route;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseDecoder;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/** Reads one HTTP answer from a connection, within the memory that all answers share. For one thread. */
final class AnswerReader implements AutoCloseable {
    /** Has space for 1 MiB of pushes with their escapes. */
    static final int MAX_BYTES = 4 << 20;

    /** So much of each body needs no budget. */
    static final int HEAD_BYTES = 16 << 10;

    private static final int MAX_HEADER_BYTES = 64 << 10;
    private static final int FIRST_READ_BYTES = 1 << 10;

    private final EmbeddedChannel decoder;
    private final Source source;
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();
    private final Memory memory;
    private @Nullable HttpResponse head;
    private boolean continued;
    private boolean complete;
    private int reserved;
    private boolean hasTurn;

    /**
     * The memory of all answers.
     *
     * @param bytes for bodies that arrive. Waiting for them must be rare, since a server may close a connection that is not read
     * @param turns for parsing a large body, which takes several times its size. A turn also covers the rest of its bytes
     */
    record Memory(Semaphore bytes, Semaphore turns) {
        Memory(int bytes, int turns) {
            this(new Semaphore(bytes), new Semaphore(turns, true));
        }
    }

    /** The bytes of a connection. */
    @FunctionalInterface
    interface Source {
        /** Blocks until it has read some bytes, and returns their number; -1 at the end. */
        int read(byte[] bytes, boolean midAnswer) throws IOException;
    }

    AnswerReader(EmbeddedChannel decoder, Source source, Memory memory) {
        this.decoder = decoder;
        this.source = source;
        this.memory = memory;
    }

    /** Returns a decoder for all answers of one connection. */
    static EmbeddedChannel newDecoder() {
        return new EmbeddedChannel(new HttpResponseDecoder(
                new HttpDecoderConfig().setMaxHeaderSize(MAX_HEADER_BYTES).setStrictLineParsing(false)));
    }

    /** Blocks until status 100 or a final status has come, and returns whether status 100 was first. */
    boolean awaitContinue() throws IOException {
        for (boolean first = true; !continued && head == null; first = false) {
            receive(first);
        }
        return continued;
    }

    /** Returns whether the answer has ended, allows another request, and was not followed by another. */
    boolean leavesConnectionOpen() {
        return complete
                && HttpUtil.isKeepAlive(Objects.requireNonNull(head))
                && decoder.isOpen()
                && decoder.inboundMessages().isEmpty();
    }

    /**
     * Blocks until the answer has ended or exceeds {@link #MAX_BYTES}.
     *
     * @param sentNanos the {@link System#nanoTime} at which the request began
     * @throws IOException if the answer is incomplete, or is not HTTP
     */
    Exchange read(long sentNanos) throws IOException, InterruptedException {
        for (boolean first = true; !complete && body.size() <= MAX_BYTES; first = false) {
            receive(first);
            reserve();
        }
        Duration took = Duration.ofNanos(System.nanoTime() - sentNanos);
        if (body.size() > HEAD_BYTES) {
            awaitTurn();
        }
        HttpResponse answer = Objects.requireNonNull(head);
        return Exchange.of(
                answer.status().code(),
                name -> Optional.ofNullable(answer.headers().get(name)),
                body.toByteArray(),
                took);
    }

    private void receive(boolean first) throws IOException {
        byte[] bytes = new byte[first ? FIRST_READ_BYTES : HEAD_BYTES];
        int count = source.read(bytes, !first);
        if (count < 0) {
            decoder.finish();
        } else {
            decoder.writeInbound(Unpooled.wrappedBuffer(bytes, 0, count));
        }
        collect();
        if (count < 0 && !complete) {
            throw new EOFException();
        }
    }

    private void collect() throws IOException {
        while (!complete && decoder.inboundMessages().poll() instanceof HttpObject part) {
            try {
                if (part.decoderResult().isFailure()) {
                    throw new IOException(part.decoderResult().cause());
                } else if (part instanceof HttpResponse response) {
                    // An answer such as 103 Early Hints precedes the real one.
                    head = response.status().code() / 100 == 1 ? null : response;
                    continued |= response.status().code() == 100;
                } else if (head != null && part instanceof HttpContent content) {
                    body.writeBytes(ByteBufUtil.getBytes(content.content()));
                    complete = part instanceof LastHttpContent;
                }
            } finally {
                ReferenceCountUtil.release(part);
            }
        }
    }

    private void reserve() throws InterruptedException {
        int more = Math.max(0, body.size() - HEAD_BYTES - reserved);
        if (!hasTurn && memory.bytes.tryAcquire(more)) {
            reserved += more;
        } else {
            awaitTurn();
        }
    }

    private void awaitTurn() throws InterruptedException {
        if (!hasTurn) {
            memory.turns.acquire();
            hasTurn = true;
        }
    }

    @Override
    public void close() {
        memory.bytes.release(reserved);
        memory.turns.release(hasTurn ? 1 : 0);
    }
}
