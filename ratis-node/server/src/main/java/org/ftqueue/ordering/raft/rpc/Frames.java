package org.ftqueue.ordering.raft.rpc;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ref.SoftReference;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.ftqueue.internal.env.InputBudget;
import org.ftqueue.ordering.raft.PeerMessages;

/**
 * Calls and their answers on a connection: {@code [u32 length of what follows][u8 kind][content]}. An
 * answer is of the kind of its call, or a {@link #REFUSAL}. One thread at a time reads, and one writes.
 */
public final class Frames {
    public static final int VOTE = 1;
    public static final int APPEND = 2;
    public static final int INSTALL = 3;
    public static final int ELECT = 4;

    /** Asks for the end of the log, of a node that has lost its leader; any other node refuses. */
    public static final int LAST = 5;

    /** Its content is the reason, in UTF-8. */
    public static final int REFUSAL = 0;

    /** As a refusal, of the caller itself, whatever it asks. */
    public static final int NOT_ADMITTED = 6;

    /** One of the {@link PeerMessages}. */
    public static final int MESSAGE = 7;

    /** The optional first call without TLS: a proof of the user's secret. An older node refuses it, and goes on. */
    public static final int HELLO = 8;

    /** Entries that go together take 4 MiB at most, a part of a snapshot one. */
    public static final int MAX_BYTES = 16 << 20;

    private static final int HEADER_BYTES = 5;
    private static final int BUFFER_BYTES = 1 << 16;

    private final Socket socket;
    private final DataInputStream in;
    private final OutputStream out;

    /** Of the last long frame, for the next one. Who only keeps a connection open must not keep memory that others need. */
    private SoftReference<byte[]> longContent = new SoftReference<>(null);

    /** The answer to a hello has not been read yet. */
    private boolean greeted;

    /** @param content valid until the next one is read */
    public record Frame(int kind, ByteBuffer content) {
        public String text() {
            return StandardCharsets.UTF_8.decode(content.duplicate()).toString();
        }
    }

    /** What came cannot be a frame. */
    public static final class StrangerException extends IOException {
        private static final long serialVersionUID = 1;

        StrangerException(int length) {
            super("a frame of " + Integer.toUnsignedString(length) + " bytes does not come from a node");
        }
    }

    public Frames(Socket socket) throws IOException {
        this(socket, socket.getInputStream(), socket.getOutputStream());
    }

    /** @param socket closed where a peer goes on too slowly; the streams end with it */
    Frames(Socket socket, InputStream in, OutputStream out) {
        this.socket = socket;
        this.in = new DataInputStream(new BufferedInputStream(in, BUFFER_BYTES));
        this.out = out;
    }

    /** Long entries go out as they lie in memory, all that is short in one piece: each write wakes the reader. */
    public void write(int kind, MessageLite message) throws IOException {
        int size = message.getSerializedSize();
        if (size <= BUFFER_BYTES) {
            // Not through a stream, which writes early when a string might not fit into what is left of its buffer.
            byte[] whole = Arrays.copyOf(header(kind, size), HEADER_BYTES + size);
            message.writeTo(CodedOutputStream.newInstance(whole, HEADER_BYTES, size));
            out.write(whole);
            return;
        }
        CodedOutputStream frame = CodedOutputStream.newInstance(out, BUFFER_BYTES);
        frame.writeRawBytes(header(kind, size));
        message.writeTo(frame);
        frame.flush();
    }

    /** Sends a hello without waiting; {@link #read} skips the answer, unless that is {@link #NOT_ADMITTED}. */
    void greet(String proof) throws IOException {
        write(HELLO, proof);
        greeted = true;
    }

    /** Waits for the beginning of the first frame, and reads it if it is a hello. Returns its proof. */
    Optional<String> readHello() throws IOException {
        in.mark(HEADER_BYTES);
        int length = in.readInt();
        boolean hello = length > 0 && length <= BUFFER_BYTES && in.readUnsignedByte() == HELLO;
        in.reset();
        return hello ? Optional.of(read().text()) : Optional.empty();
    }

    public void refuse(String why) throws IOException {
        write(REFUSAL, why);
    }

    void write(int kind, String text) throws IOException {
        byte[] content = text.getBytes(StandardCharsets.UTF_8);
        byte[] frame = Arrays.copyOf(header(kind, content.length), HEADER_BYTES + content.length);
        System.arraycopy(content, 0, frame, HEADER_BYTES, content.length);
        out.write(frame);
    }

    private static byte[] header(int kind, int contentBytes) {
        return ByteBuffer.allocate(HEADER_BYTES)
                .putInt(1 + contentBytes)
                .put((byte) kind)
                .array();
    }

    /**
     * Waits for a frame.
     *
     * @throws EOFException if the other side closed the connection
     * @throws StrangerException if the other side is no node
     */
    public Frame read() throws IOException {
        Frame frame = next();
        boolean skipped = greeted && frame.kind() != NOT_ADMITTED;
        greeted = false;
        return skipped ? next() : frame;
    }

    private Frame next() throws IOException {
        int length = in.readInt();
        if (length < 1 || length > MAX_BYTES) {
            throw new StrangerException(length);
        }
        int kind = in.readUnsignedByte();
        byte[] content = length - 1 <= BUFFER_BYTES ? shortContent(length - 1) : longContent(length - 1);
        return new Frame(kind, ByteBuffer.wrap(content, 0, length - 1));
    }

    private byte[] shortContent(int length) throws IOException {
        byte[] content = new byte[length];
        in.readFully(content);
        return content;
    }

    /** Takes memory for what has arrived, not for what was claimed, and no more than there is for unfinished messages. */
    private byte[] longContent(int length) throws IOException {
        try (InputBudget.Share input = InputBudget.ofProcess().open(why -> hangUp())) {
            byte[] last = longContent.get();
            byte[] content = last == null ? new byte[BUFFER_BYTES] : last;
            int count = 0;
            while (count < length) {
                if (count == content.length) {
                    content = Arrays.copyOf(content, 2 * count);
                }
                int more = in.read(content, count, Math.min(content.length, length) - count);
                if (more < 0) {
                    throw new EOFException("a frame ends early");
                }
                count += more;
                input.received(count);
            }
            if (content != last) {
                longContent = new SoftReference<>(content);
            }
            return content;
        }
    }

    /** The thread that reads gets an exception. */
    private void hangUp() {
        try {
            socket.close();
        } catch (IOException gone) {
            // That is what was wanted.
        }
    }
}
