package org.ftqueue.shell.command.labs.sequencer.multicast;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.lab.sequencer.GroupLog;
import org.ftqueue.lab.sequencer.GroupSettings;
import org.ftqueue.lab.sequencer.MemberContext;
import org.ftqueue.lab.sequencer.MemberEnd;
import org.ftqueue.lab.sequencer.RawMulticast;
import org.ftqueue.lab.sequencer.SequencerMember;
import org.ftqueue.lab.sequencer.StateView;
import org.ftqueue.lab.sequencer.net.DatagramFaults;
import org.ftqueue.lab.sequencer.net.Datagrams;

/** A member of a sequencer group without queues. */
final class SequencerProgram {
    private SequencerProgram() {}

    /** @param words as {@link MulticastGroup} gives them */
    public static void main(String[] words) throws Exception {
        MemberProgram.run(List.of(words), SequencerProgram::join);
    }

    private static TotalOrder join(MulticastPlan plan, Place place, TotalOrder.Listener listener) throws Exception {
        GroupSettings group = new GroupSettings(
                "bench",
                place.self(),
                place.addresses(),
                place.ports().stream().map(port -> "127.0.0.1:" + port).toList(),
                Optional.empty(),
                plan.datagramBytes(),
                plan.strict(),
                plan.toString());
        Clock clock = Clock.system();
        Datagrams socket = Datagrams.open(
                place.addresses().get(place.self()), Optional.empty(), faults(plan, place), clock, "member");
        RawMulticast multicast =
                new RawMulticast(group, (from, number, bytes, offset, count) -> listener.delivered(bytes, offset));
        SequencerMember member = new SequencerMember(
                group,
                socket,
                multicast,
                multicast,
                new NoState(),
                new MemberContext(
                        clock,
                        Randomness.system(),
                        Runnable::run,
                        new GroupLog(place.self(), line -> {}),
                        new Halt(),
                        "bench"));
        multicast.joins(member);
        CompletableFuture<Void> running = new CompletableFuture<>();
        member.onRunning(() -> running.complete(null));
        member.start();
        running.join();
        return multicast::multicast;
    }

    private static DatagramFaults faults(MulticastPlan plan, Place place) {
        return new DatagramFaults(
                plan.loss(),
                0,
                0,
                0,
                0,
                DatagramFaults.Direction.IN,
                place.ports().get(place.self()));
    }

    private static final class NoState implements StateView {
        @Override
        public Outcome read(Machine machine, byte[] query) {
            return Outcome.rejected(Reason.MALFORMED, "there is nothing to be read");
        }

        @Override
        public Size size() {
            return Size.NOTHING;
        }
    }

    private static final class Halt implements MemberEnd {
        @Override
        public void refused(String hint) {
            System.out.println(hint);
            Runtime.getRuntime().halt(1);
        }

        @Override
        public void halted(Throwable cause) {
            System.out.println(cause);
            Runtime.getRuntime().halt(1);
        }
    }
}
