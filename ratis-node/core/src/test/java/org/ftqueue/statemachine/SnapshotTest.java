package org.ftqueue.statemachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.ftqueue.Tier;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.ChatRules;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RevokedCertificate;
import org.ftqueue.api.Right;
import org.ftqueue.api.Rights;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.Golden;
import org.ftqueue.ordering.OrderedEntry;
import org.ftqueue.wire.LogEntryCodec;
import org.junit.jupiter.api.Test;

class SnapshotTest {
    @Test
    void theSnapshotOfTheGoldenEntriesIsItsGoldenBytes() throws Exception {
        Rig rig = new Rig();
        long[] indexes = {1, 300, 301, 302, 303};
        String[] names = {"entry-founding", "entry-open", "entry-commands", "entry-acknowledging", "entry-tick"};
        for (int i = 0; i < indexes.length; i++) {
            LogEntryCodec.LogEntry entry = LogEntryCodec.decode(Golden.bytes(names[i]));
            rig.deliver(new OrderedEntry(indexes[i], entry.stampNanos(), entry.envelopes(), entry.crc()));
        }
        assertThat(rig.snapshot()).isEqualTo(Golden.bytes("snapshot"));
        assertThat(Rig.restored(Golden.bytes("snapshot")).snapshot()).isEqualTo(Golden.bytes("snapshot"));
    }

    @Test
    void aSnapshotOfFormatThreeIsItsGoldenBytes() throws Exception {
        Rig rig = new Rig();
        rig.deliver(Rig.founding(), Envelope.raiseLevel(Golden.bytes("level")));
        Identity ann = Identity.client("ann");
        SessionId ofNobody = rig.open(ann);
        rig.by(
                ann,
                Rig.request(
                        ofNobody, 1, 0, new AccessCommand.Grant(new AccessGrant("ann", Rights.of(Right.ADMIN), "*"))));
        rig.by(
                ann,
                Rig.request(ofNobody, 2, 1, new AccessCommand.AddKey("1a2b3c4d", "ann", "c5".repeat(32), 1_000, 0)));
        rig.by(ann, Rig.request(ofNobody, 3, 2, new AccessCommand.Enable()));
        SessionId session = rig.open(ann);
        QueueRef jobs = QueueRef.of(1);
        List<QueueCommand> commands = List.of(
                Rig.create("jobs"),
                new QueueCommand.SetOptions(jobs, new QueueOptions(5, Optional.of(Label.of("bad")))),
                new QueueCommand.Push(jobs, List.of(Item.of(40), Item.of(41), Item.of(42)), PushOptions.NONE),
                new QueueCommand.Push(
                        jobs, List.of(Item.of(43)), new PushOptions(60_000, Optional.of(Label.of("k")), 90_000)),
                new QueueCommand.Push(jobs, List.of(Item.of(44)), PushOptions.NONE),
                new QueueCommand.Take(List.of(jobs), 2, 30_000),
                new QueueCommand.Release(new Lease(1, 0, 1), 0));
        long number = 0;
        for (QueueCommand command : commands) {
            rig.after(Duration.ofSeconds(1)).by(ann, Rig.request(session, ++number, number - 1, command));
        }
        assertThat(rig.snapshot()).isEqualTo(Golden.bytes("snapshot-3"));
        assertThat(Rig.restored(Golden.bytes("snapshot-3")).snapshot()).isEqualTo(Golden.bytes("snapshot-3"));
    }

    @Test
    void aSnapshotOfLevelThreeIsItsGoldenBytes() throws IOException {
        Rig rig = new Rig();
        rig.deliver(Rig.founding(), Rig.raiseLevel(Level.THIRD));
        SessionId session = rig.open();
        long number = 0;
        for (AccessCommand command : List.of(
                new AccessCommand.RevokeCertificate(new RevokedCertificate("5f3a", "lost")),
                new AccessCommand.GrantChat("ann"),
                new AccessCommand.SetChatMode(ChatRules.Mode.OFF))) {
            rig.one(Rig.request(session, ++number, number - 1, command));
        }
        rig.one(Envelope.close(session));
        byte[] golden = Golden.bytes("snapshot-3-level-3");
        assertThat(rig.snapshot()).isEqualTo(golden);
        assertThat(Rig.restored(golden).snapshot()).isEqualTo(golden);
    }

    @Test
    void anEmptyStateComesBackEmpty() throws Exception {
        Rig restored = Rig.restored(new Rig().snapshot());
        assertThat(restored.host.deliveredIndex()).isZero();
        assertThat(restored.host.clusterId()).isEmpty();
        assertThat(restored.snapshot()).isEqualTo(new Rig().snapshot());
    }

    @Test
    void restoringReplacesWhateverWasThere() throws Exception {
        List<OrderedEntry> entries = new Workload(31).entries(300);
        Rig rig = new Rig();
        entries.subList(0, 200).forEach(rig::deliver);
        byte[] snapshot = rig.snapshot();
        Rig behind = new Rig();
        entries.subList(0, 100).forEach(behind::deliver);
        behind.host.restore(new ByteArrayInputStream(snapshot));
        entries.subList(200, 300).forEach(entry -> {
            rig.deliver(entry);
            behind.deliver(entry);
        });
        assertThat(behind.snapshot()).isEqualTo(rig.snapshot());
    }

    private static byte[] someSnapshot() {
        Rig rig = new Rig();
        new Workload(41, Level.FIRST, false).entries(150).forEach(rig::deliver);
        return rig.snapshot();
    }

    @Test
    void aFlippedBitAnywhereIsFound() {
        byte[] snapshot = someSnapshot();
        Random random = new Random(Tier.seedOr(42));
        for (int at = 0; at < snapshot.length; at++) {
            byte[] damaged = snapshot.clone();
            damaged[at] ^= (byte) (1 << random.nextInt(8));
            assertRefused(damaged, "a bit of byte " + at + " of " + snapshot.length + ", seed 42");
        }
    }

    @Test
    void overwrittenStretchesAreFound() {
        byte[] snapshot = someSnapshot();
        Random random = new Random(Tier.seedOr(43));
        for (int round = 0; round < 2_000; round++) {
            byte[] damaged = snapshot.clone();
            int from = random.nextInt(snapshot.length);
            byte value = new byte[] {0, 0x7F, (byte) 0x80, (byte) 0xFF}[random.nextInt(4)];
            Arrays.fill(damaged, from, Math.min(snapshot.length, from + 1 + random.nextInt(12)), value);
            if (!Arrays.equals(damaged, snapshot)) {
                assertRefused(damaged, "round " + round + ", seed 43");
            }
        }
    }

    @Test
    void aSnapshotCutShortIsFound() {
        byte[] snapshot = someSnapshot();
        for (int length = 0; length < snapshot.length; length += 1 + length / 50) {
            assertRefused(Arrays.copyOf(snapshot, length), "cut to " + length);
        }
    }

    @Test
    void whatIsNoSnapshotIsRefused() {
        byte[] other = someSnapshot();
        other[0] = 'X';
        assertThatThrownBy(() -> Rig.restored(other))
                .isInstanceOf(IOException.class)
                .hasMessage("not a snapshot of FTQueue");
    }

    private static void assertRefused(byte[] damaged, String how) {
        assertThatThrownBy(() -> Rig.restored(damaged)).as(how).isInstanceOf(IOException.class);
    }
}
