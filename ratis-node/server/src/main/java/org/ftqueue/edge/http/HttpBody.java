package org.ftqueue.edge.http;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.ftqueue.internal.env.Connection;
import org.ftqueue.internal.env.OutputBudget;

/** The bytes of a request or response, in blocks, so that a large body is never copied or allocated whole. Not thread-safe. */
@SuppressWarnings("ByteBufferBackingArray") // All buffers are allocated here.
public final class HttpBody extends OutputStream {
    private static final int FIRST_BLOCK_BYTES = 1_024;

    /** A block of this size counts in the {@link OutputBudget} while it waits to be sent. */
    private static final int BLOCK_BYTES = OutputBudget.LARGE_BYTES;

    private final List<ByteBuffer> blocks = new ArrayList<>();
    private int size;

    /** Returns a body with the UTF-8 of this text. */
    public static HttpBody of(String text) {
        HttpBody body = new HttpBody();
        body.write(text.getBytes(StandardCharsets.UTF_8));
        return body;
    }

    /** Returns the number of bytes. */
    public int size() {
        return size;
    }

    @Override
    public void write(int oneByte) {
        blockFor(1).put((byte) oneByte);
        size++;
    }

    @Override
    public void write(byte[] bytes) {
        write(bytes, 0, bytes.length);
    }

    @Override
    public void write(byte[] bytes, int offset, int count) {
        int written = 0;
        while (written < count) {
            ByteBuffer block = blockFor(count - written);
            int part = Math.min(block.remaining(), count - written);
            block.put(bytes, offset + written, part);
            written += part;
        }
        size += count;
    }

    private ByteBuffer blockFor(int count) {
        if (blocks.isEmpty()) {
            blocks.add(ByteBuffer.allocate(Math.min(BLOCK_BYTES, Math.max(FIRST_BLOCK_BYTES, count))));
        } else if (!blocks.get(blocks.size() - 1).hasRemaining()) {
            blocks.add(ByteBuffer.allocate(BLOCK_BYTES));
        }
        return blocks.get(blocks.size() - 1);
    }

    /** Returns a stream of the bytes, which needs no closing. */
    public InputStream open() {
        List<InputStream> parts = new ArrayList<>(blocks.size());
        blocks.forEach(block -> parts.add(new ByteArrayInputStream(block.array(), 0, block.position())));
        return new SequenceInputStream(Collections.enumeration(parts));
    }

    /** Sends {@code head} and then this body; a short response takes one write. */
    void sendAfter(byte[] head, Connection connection) {
        if (size <= BLOCK_BYTES) {
            ByteBuffer whole = ByteBuffer.allocate(head.length + size).put(head);
            blocks.forEach(block -> whole.put(block.array(), 0, block.position()));
            connection.send(whole.array(), 0, whole.position());
        } else {
            connection.send(head, 0, head.length);
            blocks.forEach(block -> connection.send(block.array(), 0, block.position()));
        }
    }
}
