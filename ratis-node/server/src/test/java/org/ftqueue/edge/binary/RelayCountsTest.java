package org.ftqueue.edge.binary;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.ftqueue.api.Identity;
import org.junit.jupiter.api.Test;

/** The limits of relays. */
class RelayCountsTest {
    private final RelayCounts counts = new RelayCounts();

    private long granted(Identity caller, boolean admin) {
        return IntStream.range(0, 1_000)
                .filter(each -> counts.acquire(caller, admin))
                .count();
    }

    @Test
    void oneClientGetsAQuarterAndAnAdminGetsItsOwnBeyondTheTotal() {
        for (String name : new String[] {"a", "b", "c", "d"}) {
            assertThat(granted(Identity.client(name), false)).isEqualTo(64);
        }
        assertThat(granted(Identity.client("e"), false)).isZero();
        counts.release(Identity.client("a"));
        assertThat(granted(Identity.client("e"), false)).isOne();
        assertThat(granted(Identity.client("admin"), true)).isEqualTo(64);
    }

    @Test
    void clientsWithoutTlsShareTheTotalThoughAllAreAdmins() {
        assertThat(granted(Identity.UNKNOWN, true)).isEqualTo(256);
    }
}
