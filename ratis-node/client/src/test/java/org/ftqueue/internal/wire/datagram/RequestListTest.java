package org.ftqueue.internal.wire.datagram;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.ftqueue.Tier;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireWriter;
import org.junit.jupiter.api.Test;

/** What stands inside DATA and REPLY. */
class RequestListTest {
    private static final SessionId SESSION = new SessionId(new Position(300, 2));
    private static final long SEED = Tier.seedOr(20_261_121);

    @Test
    void requestsOfEveryKindAreReadInTheirOrder() {
        List<Envelope> requests = List.of(
                Envelope.open(),
                command(1, 0, 10),
                command(2, 1, 0),
                Envelope.read(Machine.CHAT, new byte[200]),
                Envelope.keepAlive(SESSION),
                Envelope.digest(),
                Envelope.close(SESSION));
        assertThat(RequestList.decode(RequestList.encode(requests)))
                .usingRecursiveComparison()
                .isEqualTo(requests);
    }

    @Test
    void theFingerprintIsComputedFromTheCommandAndNotBelieved() {
        Envelope first = command(1, 0, 10);
        Envelope forged = new Envelope(
                Envelope.Kind.COMMAND, Machine.QUEUE, SESSION, 1, 0, first.fingerprint() + 1, first.command());
        assertThat(RequestList.decode(RequestList.encode(List.of(forged)))
                        .get(0)
                        .fingerprint())
                .isEqualTo(first.fingerprint());
    }

    @Test
    void aBuilderTakesWhatFitsAndBeginsAnew() {
        RequestList.Builder builder = new RequestList.Builder(100);
        assertThat(builder.add(command(1, 0, 41))).isTrue();
        assertThat(builder.add(command(2, 0, 41))).isTrue();
        assertThat(builder.add(command(3, 0, 0))).isFalse();
        assertThat(builder.count()).isEqualTo(2);
        byte[] full = builder.finish();
        assertThat(full).hasSize(100);
        assertThat(RequestList.decode(full)).extracting(Envelope::number).containsExactly(1L, 2L);

        assertThat(builder.count()).isZero();
        assertThat(builder.add(command(3, 0, 0))).isTrue();
        assertThat(RequestList.decode(builder.finish()))
                .extracting(Envelope::number)
                .containsExactly(3L);
    }

    @Test
    void onlyASingleRequestMakesALongerPayload() {
        RequestList.Builder builder = new RequestList.Builder(100);
        assertThat(builder.add(command(1, 0, PacketCodec.MAX_PAYLOAD_BYTES))).isFalse();
        assertThat(builder.add(command(Long.MAX_VALUE, Long.MAX_VALUE - 1, Envelope.MAX_GROUP_COMMAND_BYTES)))
                .isTrue();
        assertThat(builder.add(command(2, 0, 0))).isFalse();
    }

    @Test
    void aListThatNoFrameHoldsIsNotWritten() {
        List<Envelope> tooMuch = List.of(command(1, 0, 40_000), command(2, 0, 40_000));
        assertThatThrownBy(() -> RequestList.encode(tooMuch)).isInstanceOf(WireException.class);
    }

    @Test
    void aCountThatCannotBeIsRefusedBeforeRoomIsMade() {
        assertThatThrownBy(() -> RequestList.decode(new byte[] {(byte) 0xFF, (byte) 0xFF, 0}))
                .isInstanceOf(WireException.class)
                .hasMessageContaining("32767 requests in 1 bytes");
        assertThatThrownBy(() -> ReplyList.decode(new byte[] {(byte) 0xFF, (byte) 0xFF, 0}))
                .isInstanceOf(WireException.class)
                .hasMessageContaining("65535 outcomes in 1 bytes");
    }

    @Test
    void outcomesOfEveryKindAreReadInTheirOrder() {
        List<Outcome> outcomes = List.of(
                new Outcome.Applied(new Position(7, 0), new byte[] {1, 2, 3}),
                Outcome.rejected(new Position(7, 1), Reason.QUEUE_EMPTY, "queue 'jobs' is empty"),
                Outcome.rejected(Reason.BUSY, "too much to do"),
                new Outcome.Unknown("link broke"),
                new Outcome.Applied(new Position(Long.MAX_VALUE, Integer.MAX_VALUE), new byte[300]));
        assertThat(ReplyList.decode(ReplyList.encode(outcomes)))
                .usingRecursiveComparison()
                .isEqualTo(outcomes);
        assertThat(ReplyList.decode(ReplyList.encode(List.of()))).isEmpty();
    }

    @Test
    void theReasonOfARejectionIsCutToALine() {
        Outcome long1 = Outcome.rejected(Reason.MALFORMED, "é".repeat(PacketCodec.MAX_HINT_BYTES));
        Outcome.Rejected read = (Outcome.Rejected)
                ReplyList.decode(ReplyList.encode(List.of(long1))).get(0);
        assertThat(read.hint()).isEqualTo("é".repeat(PacketCodec.MAX_HINT_BYTES / 2));
    }

    @Test
    void partsMakeTheWhole() {
        Random random = new Random(SEED);
        for (int round = 0; round < 200; round++) {
            byte[] whole = new byte[random.nextInt(50)];
            random.nextBytes(whole);
            int maxPartBytes = 1 + random.nextInt(20);
            List<byte[]> parts = ReplyList.parts(whole, maxPartBytes);
            assertThat(parts).hasSize(Math.max(1, (whole.length + maxPartBytes - 1) / maxPartBytes));
            WireWriter joined = new WireWriter();
            parts.forEach(joined::raw);
            assertThat(joined.toByteArray()).isEqualTo(whole);
            assertThat(new ArrayList<>(parts)).allMatch(part -> part.length <= maxPartBytes);
        }
    }

    private static Envelope command(long number, long through, int bytes) {
        return Envelope.command(Machine.QUEUE, new RequestId(SESSION, number), through, new byte[bytes]);
    }
}
