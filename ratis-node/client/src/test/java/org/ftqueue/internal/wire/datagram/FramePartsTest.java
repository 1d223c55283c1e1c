package org.ftqueue.internal.wire.datagram;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.ftqueue.internal.wire.WireWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FramePartsTest {
    private final Random random = new Random(1);
    private final FrameParts receiver = new FrameParts();

    private byte[] payload(int bytes) {
        byte[] payload = new byte[bytes];
        random.nextBytes(payload);
        return payload;
    }

    private static Packet.Data frame(long sequence, int attempt, byte[] payload) {
        return new Packet.Data(new FrameId(7, sequence), 0, attempt, ReplyAddress.NONE, payload);
    }

    private static List<Packet> parts(long sequence, int attempt, byte[] payload) {
        return new FrameParts().cut(frame(sequence, attempt, payload), 1_400);
    }

    private List<Packet.Data> receive(List<Packet> parts) {
        return parts.stream()
                .flatMap(part -> receiver.add((Packet.DataPart) part).stream())
                .toList();
    }

    @Test
    void aFrameThatFitsIsSentAsItIs() {
        Packet.Data frame = frame(1, 0, payload(1_324));
        assertThat(new FrameParts().cut(frame, 1_400)).containsExactly(frame);
    }

    @ParameterizedTest
    @CsvSource({"1400, 1325", "1400, 2636", "1400, 2637", "1400, 59924", "512, 59924", "59999, 59924"})
    void thePartsFitTheDatagramAndGiveTheFrameInAnyOrder(int datagramBytes, int payloadBytes) {
        Packet.Data frame = frame(1, 0, payload(payloadBytes));
        List<Packet> parts = new ArrayList<>(new FrameParts().cut(frame, datagramBytes));
        for (Packet part : parts) {
            WireWriter out = new WireWriter(datagramBytes);
            PacketCodec.encode(out, new Header(1, 1, Header.CLIENT, 0), part);
            assertThat(out.length()).isLessThanOrEqualTo(datagramBytes);
        }
        Collections.shuffle(parts, random);

        assertThat(receive(parts))
                .singleElement()
                .extracting(Packet.Data::payload)
                .isEqualTo(frame.payload());
    }

    @Test
    void aLaterAttemptFillsTheGaps() {
        byte[] payload = payload(4_000);
        assertThat(receive(parts(1, 0, payload).subList(1, 4))).isEmpty();

        assertThat(receive(parts(1, 1, payload).subList(0, 2)))
                .singleElement()
                .usingRecursiveComparison()
                .isEqualTo(frame(1, 1, payload));
    }

    @Test
    void aPathThatPassesOnlyTheStartOfEachCopyStillCarriesTheFrame() {
        FrameParts sender = new FrameParts();
        Packet.Data frame = frame(1, 0, payload(PacketCodec.MAX_PAYLOAD_BYTES));
        List<Packet> passed = new ArrayList<>();
        for (int copy = 0; copy < 8; copy++) {
            passed.addAll(sender.cut(frame, 1_400).subList(0, 10));
        }

        assertThat(receive(passed)).hasSize(1);
    }

    @Test
    void twoPayloadsOfOneFrameIdAreNotMixed() {
        List<Packet> refused = parts(1, 0, payload(2_000));
        byte[] payload = payload(2_000);
        List<Packet> next = parts(1, 1, payload);

        assertThat(receive(List.of(refused.get(0), next.get(1), next.get(0))))
                .singleElement()
                .usingRecursiveComparison()
                .isEqualTo(frame(1, 1, payload));
    }

    @Test
    void partsThatDoNotMatchTheirChecksumAreDiscarded() {
        List<Packet> parts = parts(1, 0, payload(2_000));
        int checksum = ((Packet.DataPart) parts.get(0)).checksum();

        assertThat(receive(List.of(parts.get(0), new Packet.DataPart(checksum, 1, 2, frame(1, 0, payload(9))))))
                .isEmpty();
        assertThat(receive(parts)).hasSize(1);
    }

    @Test
    void theFrameThatGotAPartLeastRecentlyIsForgotten() {
        byte[] payload = payload(2_000);
        for (int sequence = 1; sequence <= FrameParts.MAX_INCOMPLETE_FRAMES + 1; sequence++) {
            receive(parts(sequence, 0, payload).subList(0, 1));
        }

        assertThat(receive(parts(2, 0, payload).subList(1, 2))).hasSize(1);
        assertThat(receive(parts(1, 0, payload).subList(1, 2))).isEmpty();
    }
}
