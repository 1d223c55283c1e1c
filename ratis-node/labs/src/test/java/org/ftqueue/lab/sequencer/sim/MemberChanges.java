package org.ftqueue.lab.sequencer.sim;

import java.util.List;
import java.util.SplittableRandom;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.ReplyAddress;
import org.ftqueue.lab.sequencer.MemberChange;

/**
 * Members that come and go while the group works. A new one is handed the state of another and the numbers after it, in
 * order and without a loss, as the transfer of the state promises; everything else goes through the network.
 */
final class MemberChanges {
    /** Names of those who propose changes, as clients; even, as all names of members are. */
    private static final long FIRST_NAME = 1L << 40;

    private static final long STEP_NANOS = 100 * Conditions.MICRO;

    /** A new member is sometimes late with what it is handed. */
    private static final long LATE_NANOS = 20 * Conditions.MILLI;

    private static final int PORT = 1;

    private final Simulation simulation;
    private final SplittableRandom random;
    private int left;
    private int names;

    MemberChanges(Simulation simulation, SplittableRandom random) {
        this.simulation = simulation;
        this.random = random;
        this.left = simulation.conditions().changes().size();
    }

    void start() {
        for (Conditions.Change change : simulation.conditions().changes()) {
            simulation.time().after(change.atNanos(), change.comes() ? () -> join(change.asked()) : this::leave);
        }
    }

    /** Whether everybody has come and gone. */
    boolean done() {
        return left == 0;
    }

    private List<Integer> members() {
        return simulation.order().memberships().latest();
    }

    private void soon(Runnable next) {
        simulation.time().after(STEP_NANOS + random.nextLong(STEP_NANOS), next);
    }

    // ---- one comes

    private void join(int asked) {
        Member donor = simulation.member(members().get(asked % members().size()));
        simulation
                .startAnother(donor, Randomness.seeded(random.nextLong()))
                .ifPresentOrElse(newcomer -> follow(newcomer, donor, null), () -> soon(() -> join(asked)));
    }

    /** @param proposed the frame that makes it a member; null if none was ordered yet */
    private void follow(Member newcomer, Member donor, FrameId proposed) {
        while (!newcomer.hasJoined()
                && !newcomer.hasEnded()
                && newcomer.state().delivered() < donor.state().delivered()) {
            Packet.Order order = simulation.order().at(newcomer.state().delivered() + 1);
            newcomer.follow(
                    donor.id(), order, order.frames().stream().map(this::frame).toList());
        }
        if (newcomer.hasJoined()) {
            simulation.tally().count("joined");
            left--;
        } else if (newcomer.hasEnded()) {
            simulation.tally().count("came too late");
            left--;
        } else if (proposed == null || hasDelivered(donor, proposed)) {
            propose(newcomer, donor);
        } else if (random.nextInt(4) == 0) {
            simulation.time().after(random.nextLong(LATE_NANOS), () -> follow(newcomer, donor, proposed));
        } else {
            soon(() -> follow(newcomer, donor, proposed));
        }
    }

    private Packet.Data frame(FrameId id) {
        return new Packet.Data(id, 0, 0, ReplyAddress.NONE, simulation.sent().payload(id));
    }

    private boolean hasDelivered(Member member, FrameId proposed) {
        Long number = simulation.order().numberOf(proposed);
        return number != null && number <= member.state().delivered();
    }

    private void propose(Member newcomer, Member donor) {
        if (members().contains(newcomer.address())) {
            soon(() -> follow(newcomer, donor, null));
            return;
        }
        if (members().size() != newcomer.id() || donor.isLeaving()) {
            simulation.tally().count("came too late");
            newcomer.end();
            left--;
            return;
        }
        ReplyAddress address = new ReplyAddress(0, newcomer.address(), PORT);
        FrameId proposed = submit(donor, members().size() + 1, address);
        soon(() -> follow(newcomer, donor, proposed));
    }

    /** Null if the member does not take it now. */
    private FrameId submit(Member by, int members, ReplyAddress address) {
        FrameId id = new FrameId(FIRST_NAME + 2L * names++, 1);
        byte[] payload = new MemberChange(simulation.order().memberships().view() + 1, members, 1, address).encode();
        simulation.sent().add(id, payload, List.of());
        return by.submit(new Packet.Data(id, 0, 0, ReplyAddress.NONE, payload)) ? id : null;
    }

    // ---- one goes

    private void leave() {
        Member last = simulation.member(members().get(members().size() - 1));
        if (members().size() == 1) {
            left--;
        } else if (last.hasJoined() && simulation.ownFrames().allSubmitted(last.id())) {
            leave(last, null);
        } else {
            soon(this::leave);
        }
    }

    private void leave(Member last, FrameId proposed) {
        if (last.hasEnded()) {
            left--;
        } else if (!members().contains(last.address()) || proposed != null && !hasDelivered(last, proposed)) {
            soon(() -> leave(last, proposed));
        } else if (members().get(members().size() - 1) != last.address()) {
            // Another one has joined meanwhile.
            last.stays();
            left--;
        } else {
            FrameId again = last.mayLeave() ? submit(last, members().size() - 1, ReplyAddress.NONE) : null;
            soon(() -> leave(last, again));
        }
    }
}
