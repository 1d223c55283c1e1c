package org.ftqueue.lab.sequencer.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.ftqueue.lab.sequencer.net.DatagramFaults.Direction;
import org.junit.jupiter.api.Test;

class FaultyPathTest {
    private static final long MILLI = 1_000_000;
    private static final int MANY = 10_000;

    private final InetSocketAddress somewhere = new InetSocketAddress("127.0.0.1", 1);
    private final List<Integer> out = new ArrayList<>();

    private static DatagramFaults faults(double loss, double duplication, double reordering, int min, int max) {
        return new DatagramFaults(loss, duplication, reordering, min, max, Direction.BOTH, 7);
    }

    private FaultyPath path(DatagramFaults faults) {
        return new FaultyPath(faults, Direction.OUT, (bytes, count, address) -> out.add((int) bytes[0]));
    }

    private static byte[] datagram(int content) {
        return new byte[] {(byte) content};
    }

    private List<Integer> passMany(DatagramFaults faults) {
        out.clear();
        FaultyPath path = path(faults);
        for (int i = 0; i < MANY; i++) {
            path.pass(datagram(i % 100), 1, somewhere, i * MILLI);
            path.release(i * MILLI);
        }
        path.release((MANY + 1_000) * MILLI);
        return List.copyOf(out);
    }

    @Test
    void withoutFaultsEverythingPassesAtOnce() {
        path(DatagramFaults.NONE).pass(datagram(5), 1, somewhere, 0);
        assertThat(out).containsExactly(5);
    }

    @Test
    void aChangeAppliesToLaterDatagramsAndKeepsTheDelayedOnes() {
        FaultyPath path = path(faults(0, 0, 0, 5, 5));
        path.pass(datagram(1), 1, somewhere, 0);
        path.change(faults(1, 0, 0, 0, 0));
        path.pass(datagram(2), 1, somewhere, 0);
        path.change(DatagramFaults.NONE);
        path.pass(datagram(3), 1, somewhere, 0);
        path.release(5 * MILLI);
        assertThat(out).containsExactly(3, 1);
    }

    @Test
    void losesAndDoublesItsShare() {
        assertThat(passMany(faults(0.3, 0, 0, 0, 0))).hasSizeBetween(6_700, 7_300);
        assertThat(passMany(faults(0, 0.2, 0, 0, 0))).hasSizeBetween(11_700, 12_300);
        assertThat(passMany(faults(1, 0, 0, 0, 0))).isEmpty();
    }

    @Test
    void countsWhatItLoses() {
        FaultyPath path = path(faults(0.3, 0, 0, 0, 0));
        for (int i = 0; i < MANY; i++) {
            path.pass(datagram(1), 1, somewhere, 0);
        }
        assertThat(path.lost()).isPositive().isEqualTo(MANY - out.size());
    }

    @Test
    void letsLaterOnesOvertake() {
        List<Integer> passed = passMany(faults(0, 0, 0.1, 0, 0));
        assertThat(passed).hasSize(MANY);
        long overtaken = 0;
        for (int i = 1; i < passed.size(); i++) {
            if (passed.get(i) == passed.get(i - 1) - DatagramFaults.HELD_BACK_MILLIS) {
                overtaken++;
            }
        }
        assertThat(overtaken).isPositive();
    }

    @Test
    void isLateByTheRangeAndNoMore() {
        FaultyPath path = path(faults(0, 0, 0, 5, 8));
        path.pass(datagram(1), 1, somewhere, 0);
        path.release(5 * MILLI - 1);
        assertThat(out).isEmpty();
        assertThat(path.nextNanos()).isBetween(5 * MILLI, 8 * MILLI);
        path.release(8 * MILLI);
        assertThat(out).containsExactly(1);
        assertThat(path.nextNanos()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void keepsItsOwnCopyOfWhatIsLate() {
        FaultyPath path = path(faults(0, 0, 0, 5, 5));
        byte[] reused = datagram(1);
        path.pass(reused, 1, somewhere, 0);
        reused[0] = 2;
        path.release(5 * MILLI);
        assertThat(out).containsExactly(1);
    }

    @Test
    void theSameSeedBringsTheSameFate() {
        DatagramFaults all = faults(0.2, 0.2, 0.2, 0, 9);
        assertThat(passMany(all)).isEqualTo(passMany(all));
        DatagramFaults otherSeed = new DatagramFaults(0.2, 0.2, 0.2, 0, 9, Direction.BOTH, 8);
        assertThat(passMany(all)).isNotEqualTo(passMany(otherSeed));
    }

    @Test
    void theOtherWayIsSpared() {
        DatagramFaults incoming = new DatagramFaults(1, 0, 0, 0, 0, Direction.IN, 7);
        path(incoming).pass(datagram(1), 1, somewhere, 0);
        assertThat(out).containsExactly(1);
    }

    @Test
    void refusesWhatIsNoShareAndNoRange() {
        assertThatThrownBy(() -> faults(1.5, 0, 0, 0, 0)).hasMessage("loss must be a fraction from 0 to 1, not 1.5");
        assertThatThrownBy(() -> faults(0, Double.NaN, 0, 0, 0)).hasMessageContaining("duplication");
        assertThatThrownBy(() -> faults(0, 0, 0, 9, 3)).hasMessageContaining("9 to 3");
    }
}
