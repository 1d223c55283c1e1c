package org.ftqueue.lab.sequencer;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Header;
import org.ftqueue.internal.wire.datagram.Packet;

/** A group of random size on a random network, clients that send again until they hear, and the lists of what was delivered. */
final class RandomGroup {
    private static final long MILLI = OneMember.MILLI;
    private static final int FRAMES = 12;
    private static final int WINDOW = 4;
    private static final long RESEND_NANOS = 20 * MILLI;
    private static final long LONGEST_NANOS = 60_000 * MILLI;

    private final Random random;
    private final int members;
    private final int clients;
    private final int lossPercent;
    private final int duplicationPercent;
    private final int longestDelayMicros;
    private final Group group;
    private final List<List<FrameId>> delivered = new ArrayList<>();
    private final Set<FrameId> answered = new HashSet<>();

    RandomGroup(long seed) {
        random = new Random(seed);
        members = 1 + random.nextInt(5);
        clients = 1 + random.nextInt(3);
        lossPercent = random.nextInt(7) * 10;
        duplicationPercent = random.nextInt(4) * 10;
        longestDelayMicros = 100 << random.nextInt(7);
        int maxOrderFrames = 1 + random.nextInt(4);
        List<SequencerSettings> settings = IntStream.range(0, members)
                .mapToObj(self -> settings(self, maxOrderFrames))
                .toList();
        group = new Group(settings, seed, this::delays, (now, member, action) -> did(member, action));
        for (int member = 0; member < members; member++) {
            delivered.add(new ArrayList<>());
        }
    }

    private SequencerSettings settings(int self, int maxOrderFrames) {
        return new SequencerSettings(members, self, maxOrderFrames, 1_000, 64, 8, 1_000, 100, SequencerTimers.SHIPPED);
    }

    private List<Long> delays(int from, int to, Packet.Protocol packet) {
        if (random.nextInt(100) < lossPercent) {
            return List.of();
        }
        return random.nextInt(100) < duplicationPercent ? List.of(delay(), delay()) : List.of(delay());
    }

    private long delay() {
        return 1_000L * (1 + random.nextInt(longestDelayMicros));
    }

    private void did(int member, Action action) {
        if (action instanceof Action.Deliver deliver) {
            delivered.get(member).addAll(deliver.order().frames());
            if (deliver.mine()) {
                deliver.order().frames().forEach(this::reply);
            }
        } else if (action instanceof Action.RepeatReply repeat) {
            reply(repeat.frame());
        }
    }

    private void reply(FrameId frame) {
        if (random.nextInt(100) >= lossPercent) {
            answered.add(frame);
        }
    }

    /** Until every frame was answered, and every member has had the time to deliver it. */
    void run() {
        for (int client = 0; client < clients; client++) {
            resend(client, 0);
        }
        while (answered.size() < clients * FRAMES && group.nowNanos() < LONGEST_NANOS) {
            group.run(RESEND_NANOS);
        }
        group.run(10_000 * MILLI);
    }

    private void resend(int client, int attempt) {
        long first = 1;
        while (answered.contains(new FrameId(client + 1, first))) {
            first++;
        }
        for (long sequence = first; sequence < first + WINDOW && sequence <= FRAMES; sequence++) {
            FrameId id = new FrameId(client + 1, sequence);
            if (!answered.contains(id)) {
                Packet.Data data = new Packet.Data(id, first - 1, attempt, Packets.CLIENT_ADDRESS, Packets.PAYLOAD);
                for (int member = 0; member < members; member++) {
                    group.send(Header.CLIENT, member, data);
                }
            }
        }
        if (first <= FRAMES) {
            group.after(RESEND_NANOS, () -> resend(client, attempt + 1));
        }
    }

    /** What the dumb model expects and did not find. */
    Optional<String> whatIsWrong() {
        List<FrameId> one = delivered.get(0);
        for (List<FrameId> other : delivered) {
            if (!other.equals(one)) {
                return Optional.of("members delivered " + one + " and " + other);
            }
        }
        for (int client = 0; client < clients; client++) {
            long id = client + 1;
            List<Long> sequences = one.stream()
                    .filter(frame -> frame.client() == id)
                    .map(FrameId::sequence)
                    .toList();
            List<Long> expected = LongStream.rangeClosed(1, FRAMES).boxed().toList();
            if (!sequences.equals(expected)) {
                return Optional.of("of client " + id + " was delivered " + sequences);
            }
        }
        boolean waiting = IntStream.range(0, members)
                .anyMatch(member -> group.core(member).figures().waiting() > 0);
        return waiting ? Optional.of("a frame waits for ever") : Optional.empty();
    }
}
