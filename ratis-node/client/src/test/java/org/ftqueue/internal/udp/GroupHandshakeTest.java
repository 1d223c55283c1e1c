package org.ftqueue.internal.udp;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.ftqueue.internal.udp.GroupHandshake.News;
import org.ftqueue.internal.wire.datagram.Header;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.Phase;
import org.junit.jupiter.api.Test;

class GroupHandshakeTest {
    private static final long MILLI = 1_000_000;
    private static final int GROUP = Header.groupOf("demo");

    /** Epochs of one life of a group have all but their lowest 16 bits in common. */
    private static final long LIFE = 5 << 16;

    private static final long NEXT_LIFE = 6 << 16;

    private final GroupHandshake handshake = new GroupHandshake(0);

    @Test
    void aHelloIsSentAtOnceAndThenLessAndLessOften() {
        assertThat(handshake.due(0)).isTrue();
        assertThat(handshake.due(20 * MILLI - 1)).isFalse();
        assertThat(handshake.due(20 * MILLI)).isTrue();
        assertThat(handshake.dueNanos()).isEqualTo(60 * MILLI);
        for (int i = 0; i < 10; i++) {
            assertThat(handshake.due(handshake.dueNanos())).isTrue();
        }
        long last = handshake.dueNanos();
        assertThat(handshake.due(last)).isTrue();
        assertThat(handshake.dueNanos() - last).isEqualTo(500 * MILLI);
    }

    @Test
    void aGroupThatWaitsForMembersIsNoGroupYet() {
        assertThat(welcome(0, Phase.JOINING)).isEqualTo(News.WAITING);
        assertThat(handshake.group()).isEmpty();

        assertThat(welcome(LIFE, Phase.RUNNING)).isEqualTo(News.FOUND);
        assertThat(handshake.group().orElseThrow())
                .isEqualTo(new GroupHandshake.Group(GROUP, "demo", LIFE, 1_400, List.of("h:1", "h:2")));
        assertThat(welcome(LIFE, Phase.RUNNING)).isEqualTo(News.NONE);
    }

    @Test
    void anotherEpochIsAnotherLifeOfTheGroup() {
        welcome(LIFE, Phase.RUNNING);

        assertThat(welcome(0, Phase.JOINING)).isEqualTo(News.NONE);
        assertThat(welcome(NEXT_LIFE, Phase.RUNNING)).isEqualTo(News.RESTARTED);
        assertThat(handshake.group().orElseThrow().epoch()).isEqualTo(NEXT_LIFE);
    }

    @Test
    void membersThatComeAndGoMakeNoOtherLife() {
        welcome(LIFE, Phase.RUNNING);

        assertThat(welcome(LIFE + 1, Phase.RUNNING, "h:1", "h:2", "h:3")).isEqualTo(News.CHANGED);
        assertThat(welcome(LIFE, Phase.RUNNING))
                .as("a member that has not heard of it")
                .isEqualTo(News.NONE);
        assertThat(handshake.group().orElseThrow().members()).containsExactly("h:1", "h:2", "h:3");
    }

    @Test
    void aGroupOfOtherMembersIsNoOtherLifeOfThisOne() {
        welcome(LIFE, Phase.RUNNING);

        assertThat(welcome(NEXT_LIFE, Phase.RUNNING, "h:3", "h:4")).isEqualTo(News.ANOTHER);
        assertThat(handshake.group().orElseThrow().epoch()).isEqualTo(LIFE);
        assertThat(welcome(NEXT_LIFE, Phase.RUNNING, "h:2", "h:4")).isEqualTo(News.RESTARTED);
    }

    @Test
    void aGroupThatAnswersIsNotAskedWhoItIs() {
        handshake.due(0);
        handshake.postpone(10 * MILLI);

        assertThat(handshake.due(509 * MILLI)).isFalse();
        assertThat(handshake.due(510 * MILLI)).isTrue();
    }

    @Test
    void aSignOfAnotherLifeIsLookedIntoSoonButNotForEveryDatagram() {
        handshake.due(100 * MILLI);
        handshake.postpone(101 * MILLI);
        handshake.hurry();

        assertThat(handshake.due(119 * MILLI)).isFalse();
        assertThat(handshake.due(120 * MILLI)).isTrue();
        handshake.hurry();
        assertThat(handshake.due(139 * MILLI)).isFalse();
    }

    private News welcome(long epoch, Phase phase) {
        return welcome(epoch, phase, "h:1", "h:2");
    }

    private News welcome(long epoch, Phase phase, String... members) {
        return handshake.onWelcome(
                new Header(GROUP, epoch, 0, 1),
                new Packet.Welcome("demo", phase, 1_400, List.of(members), "the group waits for member 1"));
    }
}
