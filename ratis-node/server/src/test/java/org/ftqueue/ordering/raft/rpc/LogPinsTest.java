package org.ftqueue.ordering.raft.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.Function;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.util.Timestamp;
import org.ftqueue.internal.env.VirtualClock;
import org.junit.jupiter.api.Test;

/** The follower answers every heartbeat. */
class LogPinsTest {
    private final VirtualClock clock = new VirtualClock();
    private final LogPins pins = new LogPins(clock);
    private long matchIndex;

    @Test
    void aFollowerThatHasTheSnapshotAndStoresNothingFor30SecondsKeepsNoLog() {
        FollowerInfo follower = played(
                FollowerInfo.class,
                method -> method.equals("getMatchIndex") ? (Object) matchIndex : Timestamp.currentTime());
        pins.pin(
                played(LogAppender.class, method -> switch (method) {
                    case "getFollower" -> follower;
                    case "getFollowerId" -> RaftPeerId.valueOf("n3");
                    default -> true;
                }),
                100);
        assertThat(pins.purgeLimit(100))
                .as("Ratis needs the snapshot's last entry")
                .isEqualTo(99);
        assertThat(pins.shortPurgeLimit(100)).isEqualTo(99);
        assertThat(pins.shortPurgeLimit(101)).isEqualTo(101);
        assertThat(after(0)).isEmpty();
        assertThat(after(600)).as("it copies chunks").isEmpty();
        for (matchIndex = 100; matchIndex < 103; matchIndex++) {
            assertThat(after(1)).isEmpty();
            assertThat(after(30)).isEmpty();
        }
        matchIndex = 102;
        assertThat(pins.purgeLimit(500)).isEqualTo(101);

        assertThat(after(1)).hasValue(500);

        assertThat(pins.purgeLimit(500)).isEqualTo(500);
        assertThat(after(1)).isEmpty();
    }

    private OptionalLong after(int seconds) {
        clock.advance(Duration.ofSeconds(seconds));
        return pins.releaseStalled();
    }

    private static <T> T played(Class<T> type, Function<String, Object> answers) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (self, method, arguments) -> answers.apply(method.getName())));
    }
}
