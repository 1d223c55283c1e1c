package org.ftqueue.lab.sequencer.transfer;

import java.util.Optional;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;

/** What the stream to a process that joins is made of, each as {@code kind u8, length u32, bytes}. */
public record StreamRecord(Kind kind, byte[] bytes) {
    private static final int HEAD_BYTES = 5;
    private static final Kind[] KINDS = Kind.values();

    /** More than the longest record, which has the next frame of each client that is remembered. */
    private static final int MAX_BYTES = 4 << 20;

    /** In the order in which they come. */
    public enum Kind {
        /** Where in the order the state stands, and who the members are. */
        START,
        /** A piece of the state. */
        STATE,
        /** The state is complete; no bytes. */
        STATE_ENDS,
        /** A datagram with an ORDER or DATA, as the member that sends the stream knows it. */
        DATAGRAM
    }

    public byte[] encode() {
        return new WireWriter(HEAD_BYTES + bytes.length)
                .u8(kind.ordinal())
                .u32(bytes.length)
                .raw(bytes)
                .toByteArray();
    }

    /** Puts records together again, out of bytes that were cut anywhere. Not safe for use by two threads. */
    public static final class Reader {
        private byte[] bytes = new byte[1 << 16];
        private int from;
        private int to;

        public void add(byte[] more) {
            if (to + more.length > bytes.length) {
                byte[] roomy =
                        to - from + more.length > bytes.length / 2 ? new byte[2 * (to - from + more.length)] : bytes;
                System.arraycopy(bytes, from, roomy, 0, to - from);
                bytes = roomy;
                to -= from;
                from = 0;
            }
            System.arraycopy(more, 0, bytes, to, more.length);
            to += more.length;
        }

        /**
         * The next record, if it is here as a whole.
         *
         * @throws WireException if these are no records
         */
        public Optional<StreamRecord> next() {
            if (to - from < HEAD_BYTES) {
                return Optional.empty();
            }
            WireReader in = new WireReader(bytes, from, to - from);
            int kind = in.u8("kind");
            int length = in.count32("length", MAX_BYTES);
            if (kind >= KINDS.length) {
                throw new WireException("there is no kind " + kind);
            }
            if (length > in.remaining()) {
                return Optional.empty();
            }
            from += HEAD_BYTES + length;
            return Optional.of(new StreamRecord(KINDS[kind], in.raw(length, "record")));
        }
    }
}
