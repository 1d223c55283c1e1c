package org.ftqueue.shell.command.labs.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.wire.datagram.Drop;
import org.ftqueue.internal.wire.datagram.MemberReport;
import org.ftqueue.internal.wire.datagram.Phase;
import org.ftqueue.shell.render.Format;
import org.ftqueue.shell.render.Rendered;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemberTableTest {
    private static final MemberReport REPORT = new MemberReport(
            "demo",
            "0.1.0",
            Phase.RUNNING,
            3,
            4711,
            new MemberReport.ProtocolFigures(1_000, 1_002, 1_004, 990, 0, 17, 2, 120, 45, 6, 3),
            new MemberReport.ProcessFigures(12_345, 60_000, 99_999, 88_888, 4 << 20, 1_000, 5_000, 300, 4, 2, 321),
            Map.of(Drop.WRONG_CRC, 5L, Drop.TOO_SHORT, 2L),
            List.of(new MemberReport.Silent(1, 1_234), new MemberReport.Silent(2, MemberReport.Silent.NEVER)),
            "waiting for member 1, whose turn it is");

    private static final GroupView VIEW = new GroupView(List.of(
            new GroupView.Member(OptionalInt.of(0), NodeAddress.parse("udp://127.0.0.1:17601"), Optional.of(REPORT)),
            new GroupView.Member(OptionalInt.of(1), NodeAddress.parse("udp://127.0.0.1:17602"), Optional.empty())));

    private static String printed(Format format, OptionalInt columns) {
        return Rendered.printed(format, columns, MemberTable.of(VIEW));
    }

    @Test
    void plainIsWhereMembersStand() {
        assertThat(printed(Format.PLAIN, OptionalInt.empty()))
                .isEqualTo("0\trunning\t1000\t1002\t0\t17\t2\n1\tunreachable\t-\t-\t-\t-\t-\n");
    }

    @Test
    void dataHasEverything() {
        assertThat(printed(Format.JSON, OptionalInt.empty()))
                .contains(
                        "\"silent\":[\"1\",\"2\"]",
                        "\"dropped\":7",
                        "\"droppedByKind\":[{\"kind\":\"tooShort\",\"count\":2},{\"kind\":\"wrongCrc\",\"count\":5}]",
                        "\"silentSince\":[{\"id\":1,\"millis\":1234},{\"id\":2,\"millis\":null}]",
                        "\"hint\":\"waiting for member 1, whose turn it is\"",
                        "\"nextDelivered\":null",
                        "\"group\":\"demo\",\"running\":false");
    }

    @ParameterizedTest
    @ValueSource(ints = {80, 100, 120, 200})
    void noLineIsWiderThanTheTerminal(int columns) {
        assertThat(printed(Format.TABLE, OptionalInt.of(columns)).lines())
                .allSatisfy(line -> assertThat(line.length()).isLessThan(columns));
    }

    @Test
    void aNarrowTerminalShowsWhatMattersMost() {
        assertThat(printed(Format.TABLE, OptionalInt.of(80)).lines().findFirst().orElseThrow())
                .contains("id", "phase", "delivers", "orders", "turn", "waiting", "gaps", "silent")
                .doesNotContain("pid", "endpoint");
    }

    @Test
    void whatIsWaitedForIsSaidOnce() {
        assertThat(VIEW.hints()).containsExactly("waiting for member 1, whose turn it is");
        assertThat(VIEW.allRun()).isFalse();
    }
}
