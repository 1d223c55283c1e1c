package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.ftqueue.it.load.Load;
import org.ftqueue.it.load.Workload;
import org.ftqueue.it.process.TestGroup;
import org.ftqueue.it.terminal.FtqCommand;
import org.ftqueue.it.terminal.FtqCommand.Ended;
import org.ftqueue.lab.sequencer.config.MemberConfig;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A group that begins with one member; nobody is told how many there will be. */
@Tag("release")
class SequencerGrowthIT {
    private static final int ANSWERS = 100;

    @RegisterExtension
    final GroupScenario scenario = new GroupScenario();

    /** Every member answers for its own numbers from its own state, so the answers tell whether all have the same. */
    @Test
    void membersComeAndGoWhileDatagramsAreLostAndClientsGoOn() {
        TestGroup group = scenario.growingGroup(3, "--loss=0.1", "--direction=in", "--seed=" + scenario.seed());
        group.start(0);
        group.awaitRunning(0);
        Load load = scenario.load(new Workload(4, 1, 20, 2, scenario.seed()));
        scenario.recorder().awaitFurtherAnswers(ANSWERS);
        for (int member = 1; member < 3; member++) {
            group.start(member);
            group.awaitRunning(member);
            scenario.recorder().awaitFurtherAnswers(ANSWERS);
        }
        group.awaitReport(0, report -> report.members() == 3 && report.hint().isEmpty());
        assertThat(scenario.ftq().run("sequencer", "leave", "2")).isEqualTo(new Ended(0, "", ""));
        assertThat(group.awaitEnd(2)).isZero();
        scenario.recorder().awaitFurtherAnswers(ANSWERS);
        load.finish();
        scenario.conclude();
    }

    @Test
    void whoCannotJoinOrLeaveIsToldWhy() throws IOException {
        TestGroup group = scenario.growingGroup(3);
        group.start(0);
        group.awaitRunning(0);
        MemberConfig first = group.config().members().get(0);
        assertThat(join(first.port(), first.address()))
                .isEqualTo(
                        "member 1 cannot start: cannot listen on UDP " + first.address() + ": Address already in use");
        MemberConfig other = group.config().members().get(2);
        InetAddress loopback = InetAddress.getLoopbackAddress();
        // Both on one port: something that does not answer over UDP, and accepts connections as a node does.
        try (DatagramSocket silent = new DatagramSocket(other.port(), loopback);
                ServerSocket node = new ServerSocket(silent.getLocalPort(), 1, loopback)) {
            String address = "127.0.0.1:" + node.getLocalPort();
            assertThat(join(group.config().members().get(1).port(), address))
                    .isEqualTo("no member of a sequencer group answers at " + address
                            + ": what listens there speaks TCP, as the nodes of a Raft cluster do");
        }
        assertThat(scenario.ftq().run("sequencer", "leave", "0"))
                .isEqualTo(new Ended(1, "", "ftq: member 0 is the only member: stop its process instead\n"));
    }

    /** What the process says that wants to be member 1, and cannot. */
    private String join(int port, String contact) {
        Ended ended = FtqCommand.in(scenario.user())
                .run("--deadline", "2s", "sequencer", "start", "--id", "1", "--port", "" + port, "--join", contact);
        assertThat(ended.code()).isEqualTo(7);
        return ended.err().strip().substring("ftq: ".length());
    }
}
