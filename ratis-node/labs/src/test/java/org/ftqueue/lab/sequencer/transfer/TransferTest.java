package org.ftqueue.lab.sequencer.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.ftqueue.EventQueue;
import org.ftqueue.Tier;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.ReplyAddress;
import org.ftqueue.lab.sequencer.transfer.StreamRecord.Kind;
import org.junit.jupiter.api.Test;

/** Whatever the network does to datagrams, the stream arrives as it was, and no slower than the loss makes it. */
class TransferTest {
    private static final int SEEDS = 200;
    private static final int PART_BYTES = 50;
    private static final long INCARNATION = 7;
    private static final long MICRO = 1_000;

    /** A stream of random pieces, some of which come into being while it flows. */
    private static final class Run {
        private final Random random;
        private final int lossPercent;
        private final EventQueue time = new EventQueue();
        private final ArrayDeque<byte[]> pieces = new ArrayDeque<>();
        private final ByteArrayOutputStream sent = new ByteArrayOutputStream();
        private final ByteArrayOutputStream received = new ByteArrayOutputStream();
        private final PartSender sender = new PartSender(INCARNATION, PART_BYTES, this::next);
        private final PartReceiver receiver = new PartReceiver(INCARNATION, ReplyAddress.NONE, 0);
        private int total;

        Run(long seed) {
            random = new Random(seed);
            lossPercent = 10 * random.nextInt(7);
            for (int left = 1 + random.nextInt(200); left > 0; left--) {
                total += random.nextInt(4 * PART_BYTES) + 1;
            }
        }

        private byte[] next() {
            byte[] piece = pieces.poll();
            if (piece != null) {
                sent.writeBytes(piece);
            }
            return piece;
        }

        void run() {
            produce(total);
            ask();
            while (received.size() < total) {
                assertThat(time.nowNanos()).isLessThan(60_000_000 * MICRO);
                time.next();
            }
        }

        private void produce(int left) {
            if (left > 0) {
                byte[] piece = new byte[Math.min(left, 1 + random.nextInt(4 * PART_BYTES))];
                random.nextBytes(piece);
                pieces.add(piece);
                sender.send().forEach(this::toReceiver);
                time.after(random.nextInt(4) * 100 * MICRO, () -> produce(left - piece.length));
            }
        }

        private void ask() {
            receiver.ask(time.nowNanos())
                    .ifPresent(query -> onTheWay(() -> sender.asked(query).forEach(this::toReceiver)));
            time.after(receiver.wakeAtNanos() - time.nowNanos(), this::ask);
        }

        private void toReceiver(Packet.StatePart part) {
            onTheWay(() -> {
                receiver.received(part);
                for (Optional<byte[]> next = receiver.take(); next.isPresent(); next = receiver.take()) {
                    received.writeBytes(next.get());
                }
                receiver.ask(time.nowNanos())
                        .ifPresent(query -> onTheWay(() -> sender.asked(query).forEach(this::toReceiver)));
            });
        }

        /** Lost, doubled, late. */
        private void onTheWay(Runnable arrives) {
            for (int copies = random.nextInt(10) == 0 ? 2 : 1; copies > 0; copies--) {
                if (random.nextInt(100) >= lossPercent) {
                    time.after((20 + random.nextInt(1_000)) * MICRO, arrives);
                }
            }
        }
    }

    private static Packet.StateQuery query(long next, long missing) {
        return new Packet.StateQuery(INCARNATION, ReplyAddress.NONE, next, missing);
    }

    @Test
    void theStreamArrivesAsItWas() {
        for (long seed : Tier.seeds(SEEDS)) {
            Run run = new Run(seed);
            run.run();
            assertThat(run.received.toByteArray()).as("seed %d", seed).isEqualTo(run.sent.toByteArray());
        }
    }

    @Test
    void whatDoesNotExistYetIsSentWhenItDoes() {
        ArrayDeque<byte[]> pieces = new ArrayDeque<>();
        PartSender sender = new PartSender(INCARNATION, PART_BYTES, pieces::poll);
        assertThat(sender.asked(query(0, -1))).isEmpty();
        assertThat(sender.isUpToDate()).isTrue();
        pieces.add(new byte[PART_BYTES + 1]);
        assertThat(sender.send()).extracting(part -> part.bytes().length).containsExactly(PART_BYTES, 1);
        assertThat(sender.send()).isEmpty();
    }

    @Test
    void noMoreThanAWindowIsKept() {
        PartSender sender = new PartSender(INCARNATION, PART_BYTES, () -> new byte[PART_BYTES]);
        assertThat(sender.asked(query(0, -1))).hasSize(64);
        assertThat(sender.send()).isEmpty();
        assertThat(sender.asked(query(64, 3)))
                .extracting(Packet.StatePart::part)
                .containsExactly(64L, 65L);
        assertThat(sender.asked(query(63, -1))).as("an old question").isEmpty();
        assertThat(sender.asked(query(1_000, -1))).as("about another stream").isEmpty();
    }

    /** Who is busy with what it has must not seem to be gone. */
    @Test
    void aReceiverThatTakesNothingGoesOnAsking() {
        PartReceiver receiver = new PartReceiver(INCARNATION, ReplyAddress.NONE, 0);
        for (int part = 0; part < 64; part++) {
            receiver.received(new Packet.StatePart(INCARNATION, part, new byte[1]));
        }
        assertThat(receiver.ask(0)).isEmpty();
        assertThat(receiver.ask(receiver.wakeAtNanos())).contains(query(0, 0));
    }

    @Test
    void recordsAreCutAnywhere() {
        Random random = new Random(1);
        List<StreamRecord> records = new ArrayList<>();
        ByteArrayOutputStream stream = new ByteArrayOutputStream();
        for (int i = 0; i < 1_000; i++) {
            byte[] bytes = new byte[random.nextInt(i % 100 == 0 ? 200_000 : 300)];
            random.nextBytes(bytes);
            records.add(new StreamRecord(Kind.values()[random.nextInt(Kind.values().length)], bytes));
            stream.writeBytes(records.get(i).encode());
        }
        StreamRecord.Reader reader = new StreamRecord.Reader();
        List<StreamRecord> read = new ArrayList<>();
        byte[] all = stream.toByteArray();
        for (int at = 0; at < all.length; ) {
            int to = Math.min(all.length, at + 1 + random.nextInt(2_000));
            reader.add(Arrays.copyOfRange(all, at, to));
            reader.next().ifPresent(read::add);
            at = to;
        }
        for (Optional<StreamRecord> left = reader.next(); left.isPresent(); left = reader.next()) {
            read.add(left.get());
        }
        assertThat(read)
                .extracting(StreamRecord::kind)
                .isEqualTo(records.stream().map(StreamRecord::kind).toList());
        for (int i = 0; i < records.size(); i++) {
            assertThat(Arrays.equals(read.get(i).bytes(), records.get(i).bytes()))
                    .as("record %d", i)
                    .isTrue();
        }
    }

    @Test
    void whatIsNoRecordIsSaid() {
        StreamRecord.Reader reader = new StreamRecord.Reader();
        reader.add(new byte[] {9, 0, 0, 0, 0});
        assertThatThrownBy(reader::next).isInstanceOf(WireException.class).hasMessageContaining("kind 9");
    }
}
