package org.ftqueue.lab.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.ftqueue.FreePorts;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.lab.sequencer.net.DatagramFaults;
import org.ftqueue.lab.sequencer.net.Datagrams;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Members that share a multicast address, and messages that are ordered for their own sake. */
@Timeout(Waits.TEST_SECONDS)
class LoopbackMulticastTest {
    private static final int MEMBERS = 3;
    private static final int MESSAGES = 2_000;

    @Test
    void aGroupWorksThroughItsMulticastAddress() throws IOException {
        try (LoopbackGroup group = LoopbackGroup.multicasting(MEMBERS, freeGroupAddress())) {
            LoopbackSession session = new LoopbackSession(group.member(0));
            for (int push = 0; push < 100; push++) {
                session.push("item " + push);
            }
            session.awaitApplied();
            group.awaitAgreement();
            assertThat(group.member(1).report().dropped()).isEmpty();
        }
    }

    private static InetSocketAddress freeGroupAddress() {
        return new InetSocketAddress("239.255.70.82", FreePorts.take());
    }

    @Test
    void rawMessagesArriveEverywhereInOneOrderAndInTheirSendersOrder() throws Exception {
        List<Datagrams> datagramss = new ArrayList<>();
        for (int id = 0; id < MEMBERS; id++) {
            DatagramFaults faults = new DatagramFaults(0.05, 0.05, 0.05, 0, 0, DatagramFaults.Direction.IN, id);
            datagramss.add(Datagrams.open(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                    Optional.empty(),
                    faults,
                    Clock.system(),
                    "member-" + id));
        }
        List<InetSocketAddress> addresses =
                datagramss.stream().map(Datagrams::localAddress).toList();
        List<List<String>> heard = new ArrayList<>();
        List<RawMulticast> raws = new ArrayList<>();
        List<SequencerMember> members = new ArrayList<>();
        for (int id = 0; id < MEMBERS; id++) {
            List<String> here = Collections.synchronizedList(new ArrayList<>());
            heard.add(here);
            GroupSettings settings = LoopbackGroup.settings("test", id, addresses, "raw");
            RawMulticast raw = new RawMulticast(
                    settings, (from, number, bytes, offset, count) -> here.add(new String(bytes, offset, count)));
            SequencerMember member =
                    new SequencerMember(settings, datagramss.get(id), raw, raw, new Nothing(), surroundings(id));
            raw.joins(member);
            raws.add(raw);
            members.add(member);
        }
        members.forEach(SequencerMember::start);
        for (int message = 0; message < MESSAGES; message++) {
            for (int id = 0; id < MEMBERS; id++) {
                raws.get(id).multicast((id + ":" + message).getBytes());
            }
        }
        LoopbackGroup.soon().until(() -> heard.stream().allMatch(here -> here.size() >= MEMBERS * MESSAGES));
        members.forEach(SequencerMember::close);
        assertThat(heard).allSatisfy(here -> assertThat(here).isEqualTo(heard.get(0)));
        for (int id = 0; id < MEMBERS; id++) {
            String sender = id + ":";
            assertThat(heard.get(0).stream().filter(message -> message.startsWith(sender)))
                    .containsExactlyElementsOf(IntStream.range(0, MESSAGES)
                            .mapToObj(message -> sender + message)
                            .toList());
        }
    }

    private static MemberContext surroundings(int id) {
        return new MemberContext(
                Clock.system(),
                Randomness.system(),
                Runnable::run,
                new GroupLog(id, line -> {}),
                new MemberEnd() {
                    @Override
                    public void refused(String hint) {
                        throw new AssertionError(hint);
                    }

                    @Override
                    public void halted(Throwable cause) {
                        throw new AssertionError(cause);
                    }
                },
                "test");
    }

    /** There is no state behind raw messages. */
    private static final class Nothing implements StateView {
        @Override
        public Outcome read(Machine machine, byte[] query) {
            return new Outcome.Unknown("nothing is kept");
        }

        @Override
        public Size size() {
            return Size.NOTHING;
        }
    }
}
