package org.ftqueue.internal.wire.datagram;

import java.util.List;
import org.ftqueue.api.Envelope;
import org.ftqueue.internal.wire.EnvelopeCodec;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;

/** The payload of a {@link Packet.Data}: the requests of one frame, in the order in which they are executed. */
public final class RequestList {
    /** Most requests in one frame. */
    public static final int MAX_REQUESTS = 0x7FFF;

    /** The high bit of the count: the client asks for the details of rejections. */
    private static final int WANTS_DETAILS = 0x8000;

    private static final int COUNT_BYTES = 2;

    /** Kind, machine, five numbers of a byte or more. */
    private static final int SHORTEST_REQUEST_BYTES = 7;

    private RequestList() {}

    /** Writes one payload, request by request, as long as there is room. */
    public static final class Builder {
        private final WireWriter requests = new WireWriter(2048);
        private final int maxPayloadBytes;
        private int count;

        /** @param maxPayloadBytes a payload is longer only if it has a single request */
        public Builder(int maxPayloadBytes) {
            this.maxPayloadBytes = maxPayloadBytes;
        }

        /** @return false if it does not fit any more; nothing has changed then */
        public boolean add(Envelope request) {
            int mark = requests.length();
            int mostBytes = count == 0 ? PacketCodec.MAX_PAYLOAD_BYTES : maxPayloadBytes;
            EnvelopeCodec.encodeWithoutFingerprint(requests, request);
            if (COUNT_BYTES + requests.length() > mostBytes || count == MAX_REQUESTS) {
                requests.truncate(mark);
                return false;
            }
            count++;
            return true;
        }

        public int count() {
            return count;
        }

        /** The payload; the next one is begun. */
        public byte[] finish() {
            return finish(0);
        }

        /** The same for a client that wants the details of rejections. */
        public byte[] finishWantingDetails() {
            return finish(WANTS_DETAILS);
        }

        private byte[] finish(int flags) {
            WireWriter out = new WireWriter(COUNT_BYTES + requests.length());
            byte[] payload = out.u16(flags | count)
                    .raw(requests.array(), 0, requests.length())
                    .toByteArray();
            requests.reset(maxPayloadBytes);
            count = 0;
            return payload;
        }
    }

    public static byte[] encode(List<Envelope> requests) {
        Builder builder = new Builder(PacketCodec.MAX_PAYLOAD_BYTES);
        for (Envelope request : requests) {
            if (!builder.add(request)) {
                throw new WireException(requests.size() + " requests do not fit one frame");
            }
        }
        return builder.finish();
    }

    /**
     * Computes the fingerprint of each command.
     *
     * @throws WireException if it is not a list of requests
     */
    public static List<Envelope> decode(byte[] payload) {
        WireReader in = new WireReader(payload);
        int count = in.u16("requests") & ~WANTS_DETAILS;
        if (count > in.remaining() / SHORTEST_REQUEST_BYTES) {
            throw new WireException(count + " requests in " + in.remaining() + " bytes");
        }
        List<Envelope> requests = in.list(count, EnvelopeCodec::decodeWithoutFingerprint);
        in.expectEnd("list of requests");
        return requests;
    }

    /** Returns whether the sender of a valid payload asks for the details of rejections. */
    public static boolean wantsDetails(byte[] payload) {
        return (new WireReader(payload).u16("requests") & WANTS_DETAILS) != 0;
    }
}
