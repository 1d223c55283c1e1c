package org.ftqueue.statemachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.ftqueue.statemachine.SessionRulesTest.assertApplied;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.ftqueue.Slow;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Rights;
import org.ftqueue.api.SessionId;
import org.ftqueue.wire.CertificateNote;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What sessions and access control say that they hold is within 20 % of the objects that they keep, also after a restore. */
@Slow
class SessionAndAccessHeapTest {
    private static final Identity N1 = Identity.node("n1");
    private static final QueueRef JOBS = QueueRef.of(Label.of("jobs"));

    private final Rig rig = new Rig();
    private long saidBefore;
    private long realBefore;

    @BeforeEach
    void aClusterWithAccessControl() {
        rig.deliver(Rig.founding(), Rig.raiseLevel());
        change(1, i -> grant("admin", "admin", "*"));
        change(1, i -> new AccessCommand.Enable());
        SessionId session = rig.open(N1);
        rig.by(N1, Rig.request(session, 1, 0, Rig.create("jobs")));
        rig.by(N1, Envelope.close(session));
        saidBefore = rig.host.heldBytes();
        realBefore = real(rig);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 400})
    void sessionsWithoutAnswers(int owners) throws IOException {
        for (int i = 0; i < 400; i++) {
            rig.open(Identity.client("x".repeat(200) + i % owners));
        }
        assertCounted();
    }

    @Test
    void sessionsOfManyOwnersWithShortNames() throws IOException {
        for (int i = 0; i < 400; i++) {
            rig.open(Identity.client("c" + i));
        }
        assertCounted();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, CertificateNote.MAX_CERTIFICATES})
    void certificatesOfNodes(int each) throws IOException {
        for (int node = 1; node <= 200; node++) {
            String prefix = "5f3a".repeat(7) + node;
            List<CertificateNote.Certificate> certificates = IntStream.range(0, each)
                    .mapToObj(number -> new CertificateNote.Certificate(prefix + "a" + number, 0))
                    .toList();
            CertificateNote note =
                    new CertificateNote(CertificateNote.Standing.MEMBER, new NodeId("n" + node), 1, certificates);
            rig.one(Envelope.certificates(note.encode()));
        }
        assertCounted();
    }

    @Test
    void emptyAndNumericAnswers() throws IOException {
        remember(i -> Rig.create("jobs"));
        assertCounted();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"q", "a long label of a queue that does not exist, and its number: ", "очередь, которой нет"})
    void rejections(String label) throws IOException {
        remember(i -> new QueueCommand.Purge(QueueRef.of(Label.of(label + i))));
        assertCounted();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 100, 5_000})
    void answersWithItems(int bytes) throws IOException {
        remember(i -> new QueueCommand.Transaction(
                List.of(new QueueCommand.Push(JOBS, List.of(new byte[bytes])), new QueueCommand.Pop(JOBS, 1, false))));
        assertCounted();
    }

    @Test
    void windowsThatWereFullOnce() throws IOException {
        for (int i = 0; i < 20; i++) {
            SessionId session = rig.open(N1);
            for (int number = 1; number <= 200; number++) {
                rig.by(N1, Rig.request(session, number, number < 200 ? 0 : 199, Rig.create("jobs")));
            }
        }
        assertThat(rig.host.heldBytes() - saidBefore).isCloseTo(real(rig) - realBefore, withinPercentage(20));
    }

    @Test
    void closedSessionsHoldNothing() {
        SessionId session = rig.open(Identity.client("ben"));
        for (int number = 1; number <= 20; number++) {
            rig.by(Identity.client("ben"), Rig.request(session, number, number / 2, Rig.create("jobs")));
            rig.snapshot();
        }
        rig.by(Identity.client("ben"), Envelope.close(session));

        assertThat(rig.host.heldBytes()).isEqualTo(saidBefore);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 300})
    void grantsWithShortPatterns(int names) throws IOException {
        change(300, i -> grant("client" + i % names, "push", "q" + i + "*"));
        assertCounted();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "*"})
    void grantsWithLongNamesAndPatterns(String start) throws IOException {
        change(300, i -> grant("n".repeat(200) + i % 100, "push", start + "p".repeat(200) + i));
        assertCounted();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 250})
    void keys(int nameLength) throws IOException {
        change(300, i -> new AccessCommand.AddKey("%08x".formatted(i), "n".repeat(nameLength), "0".repeat(64), 0, 0));
        assertCounted();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 240})
    void clientsThatLostAKey(int nameLength) throws IOException {
        // The JDK shares the boxes of numbers below 128, and no real time is that small.
        rig.withTimeOfDay().after(Duration.ofMinutes(1));
        change(
                600,
                i -> i % 2 == 0
                        ? new AccessCommand.AddKey("0000000a", "n".repeat(nameLength) + i, "0".repeat(64), 0, 0)
                        : new AccessCommand.RevokeKey("0000000a"));
        assertCounted();
    }

    private static AccessCommand grant(String name, String rights, String pattern) {
        return new AccessCommand.Grant(new AccessGrant(name, Rights.parse(rights), pattern));
    }

    private void change(int count, IntFunction<AccessCommand> command) {
        SessionId session = rig.open(N1);
        for (int i = 0; i < count; i++) {
            assertApplied(rig.by(N1, Rig.request(session, i + 1, i, command.apply(i))));
        }
        rig.by(N1, Envelope.close(session));
    }

    /** Leaves 4 sessions with 100 unacknowledged answers each. */
    private void remember(IntFunction<QueueCommand> command) {
        for (int i = 0; i < 4; i++) {
            SessionId session = rig.open(N1);
            for (int number = 1; number <= 100; number++) {
                assertThat(rig.by(N1, Rig.request(session, number, 0, command.apply(number))))
                        .isNotInstanceOf(Outcome.Unknown.class);
            }
        }
    }

    private void assertCounted() throws IOException {
        for (Rig each : List.of(rig, Rig.restored(rig.snapshot()))) {
            assertThat(each.host.heldBytes() - saidBefore).isCloseTo(real(each) - realBefore, withinPercentage(20));
        }
    }

    private static long real(Rig rig) {
        return ReachableBytes.of(rig.host);
    }
}
