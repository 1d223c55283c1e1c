package org.ftqueue.internal.wire.datagram;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Carries frames that are longer than a datagram. The protocol sees only whole frames, and to it a frame with a missing part is a lost
 * datagram. The receiver keeps the parts that have arrived, so each further copy of the frame only has to fill the gaps, whoever sends
 * it. Not thread-safe.
 */
public final class FrameParts {
    /** The parts of one frame take at most twice {@link PacketCodec#MAX_PAYLOAD_BYTES}. */
    static final int MAX_INCOMPLETE_FRAMES = 256;

    /** Its multiples spread evenly over the parts, whatever their number. */
    private static final double GOLDEN_RATIO = (1 + Math.sqrt(5)) / 2;

    /** The frame that got a part least recently is first. */
    private final Map<Content, Reassembler> incomplete = new LinkedHashMap<>(16, 0.75f, true);

    /** Each copy begins with another part, since a full buffer on the path drops the end of every burst. */
    private double rotation;

    /** A client puts other requests into a frame that all members have refused, so the id alone does not name a payload. */
    private record Content(FrameId id, int checksum, int parts) {}

    /** Returns the packets to send for this one: its parts if it is a frame that exceeds the datagram size, or else itself. */
    public List<Packet> cut(Packet packet, int datagramBytes) {
        if (!(packet instanceof Packet.Data frame)
                || frame.payload().length <= datagramBytes - PacketCodec.DATA_OVERHEAD_BYTES) {
            return List.of(packet);
        }
        byte[] payload = frame.payload();
        int partBytes = datagramBytes - PacketCodec.DATA_PART_OVERHEAD_BYTES;
        int count = (payload.length + partBytes - 1) / partBytes;
        int checksum = checksum(payload);
        List<Packet> parts = new ArrayList<>(count);
        for (int part = 0; part < count; part++) {
            byte[] slice =
                    Arrays.copyOfRange(payload, part * partBytes, Math.min(payload.length, (part + 1) * partBytes));
            parts.add(new Packet.DataPart(checksum, part, count, withPayload(frame, slice)));
        }
        Collections.rotate(parts, (int) (rotation * count));
        rotation = (rotation + GOLDEN_RATIO) % 1;
        return parts;
    }

    /** Returns the whole frame if this part completes it. The frame has the attempt and the reply address of this part. */
    public Optional<Packet.Data> add(Packet.DataPart part) {
        Content content = new Content(part.slice().id(), part.checksum(), part.parts());
        Optional<byte[]> payload = incomplete
                .computeIfAbsent(content, first -> new Reassembler())
                .add(part.part(), part.parts(), part.slice().payload());
        if (payload.isPresent()) {
            incomplete.remove(content);
        } else if (incomplete.size() > MAX_INCOMPLETE_FRAMES) {
            incomplete.remove(incomplete.keySet().iterator().next());
        }
        return payload.filter(
                        whole -> whole.length <= PacketCodec.MAX_PAYLOAD_BYTES && checksum(whole) == part.checksum())
                .map(whole -> withPayload(part.slice(), whole));
    }

    private static Packet.Data withPayload(Packet.Data frame, byte[] payload) {
        return new Packet.Data(frame.id(), frame.acknowledgedThrough(), frame.attempt(), frame.replyTo(), payload);
    }

    private static int checksum(byte[] payload) {
        CRC32C crc = new CRC32C();
        crc.update(payload);
        return (int) crc.getValue();
    }
}
