package org.ftqueue.lab.sequencer;

import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.ftqueue.internal.wire.datagram.JoinRefusal;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.ReplyAddress;

/** Lets other processes join through this member, one after the other. Member's thread only. */
final class Admission {
    private static final int REMEMBERED = 64;

    private final GroupSettings group;
    private final MemberList members;
    private final PacketSender sender;
    private final GroupLog log;

    /** Incarnations of processes that were given up: what they have is a part of the state. */
    private final ArrayDeque<Long> givenUp = new ArrayDeque<>();

    /** Null while nobody joins. */
    private JoiningPeer peer;

    private boolean proposed;
    private boolean closed;

    /** Why a process cannot be the member that it wants to be. */
    record Objection(JoinRefusal why, String hint) {}

    Admission(GroupSettings group, MemberList members, PacketSender sender, GroupLog log) {
        this.group = group;
        this.members = members;
        this.sender = sender;
        this.log = log;
    }

    /** Whether nobody may join through this member, because it is about to leave. */
    void close(boolean leaving) {
        closed = leaving;
    }

    /** Why this id is not free, or the address of no use; empty if they are, or will be once others have joined. */
    Optional<Objection> objection(int id, ReplyAddress address) {
        if (id >= members.size()) {
            return unreachable(ClientAddresses.unpack(address));
        }
        if (members.packed().get(id).equals(address)) {
            return Optional.of(new Objection(
                    JoinRefusal.RESTARTED,
                    "member " + id + " was restarted while its group was running, and has lost state that the"
                            + " others need: restart the whole group"));
        }
        return Optional.of(new Objection(
                JoinRefusal.SAME_ID,
                "member " + id + " runs already, at " + members.texts().get(id) + ": the next id is "
                        + members.size()));
    }

    /** A member on another machine than the others, and one of them on loopback, would stall the group for ever. */
    private Optional<Objection> unreachable(InetSocketAddress address) {
        boolean loopback = address.getAddress().isLoopbackAddress();
        for (int member = 0; member < members.size(); member++) {
            if (members.address(member).getAddress().isLoopbackAddress() != loopback) {
                return Optional.of(new Objection(
                        JoinRefusal.OTHER_CONFIGURATION,
                        "member " + member + " is at " + members.texts().get(member) + ", and this process would be at "
                                + MemberList.text(address) + ": give all members --host, or none"));
            }
        }
        return Optional.empty();
    }

    /**
     * A process asks for the state.
     *
     * @param start what it would begin with; empty while that cannot be told
     * @param state freezes the state that goes with it
     */
    void asked(
            int id,
            long nextDelivered,
            Packet.StateQuery query,
            InetSocketAddress from,
            Supplier<Optional<Start>> start,
            Supplier<StateSource> state,
            long nowNanos) {
        if (peer == null || peer.first().incarnation() != query.incarnation()) {
            Optional<Objection> objection = objection(id, query);
            if (objection.isPresent()) {
                refuse(query, from, objection.get());
                return;
            }
            Optional<Start> possible = start.get();
            if (possible.isEmpty()) {
                // It asks again, and by then there may be a number at which it can begin.
                return;
            }
            peer = new JoiningPeer(id, query, possible.get(), state.get(), group.datagramBytes());
            proposed = false;
            log.joining(peer.toString());
        }
        send(() -> peer.asked(query, nextDelivered, from, nowNanos));
    }

    private Optional<Objection> objection(int id, Packet.StateQuery query) {
        if (givenUp.contains(query.incarnation())) {
            return Optional.of(new Objection(
                    JoinRefusal.GIVEN_UP,
                    "the join of member " + id + " was aborted, and the log of member " + group.self()
                            + " says why: start it again"));
        }
        Optional<Objection> taken = objection(id, query.address());
        if (taken.isPresent()) {
            return taken;
        }
        String first = closed
                ? "member " + group.self() + " is leaving: join through another one"
                : peer != null
                        ? peer + " joins first"
                        : id > members.size() ? "member " + members.size() + " has to join first" : "";
        return first.isEmpty() ? Optional.empty() : Optional.of(new Objection(JoinRefusal.NOT_YET, first));
    }

    private void refuse(Packet.StateQuery query, InetSocketAddress to, Objection objection) {
        sender.to(to, new Packet.Refused(query.incarnation(), objection.why(), objection.hint()));
    }

    private void send(Supplier<List<Packet.StatePart>> parts) {
        try {
            parts.get().forEach(part -> sender.to(peer.from(), part));
        } catch (UncheckedIOException e) {
            giveUp(e.getCause().getMessage());
        }
    }

    /** A number was delivered. */
    void delivered(Packet.Order order, List<Packet.Data> frames) {
        if (peer != null && !peer.isMember()) {
            peer.ordered(sender.datagram(order));
            frames.forEach(frame -> peer.ordered(sender.datagram(frame)));
        }
    }

    /** A change of the members was delivered. */
    void changed(MemberChange change, boolean holds) {
        if (peer == null) {
            return;
        }
        boolean isIt = change.incarnation() == peer.first().incarnation();
        if (isIt && holds) {
            peer.becomesMember();
        } else if (isIt) {
            proposed = false;
        }
        if (!peer.isMember() && peer.id() < members.size()) {
            refuse(
                    peer.first(),
                    peer.from(),
                    objection(peer.id(), peer.first().address()).orElseThrow());
            end();
        }
    }

    /** A member was heard: if it is the one that joined through this one, it needs nothing any more. */
    void heard(int member) {
        if (peer != null && peer.isMember() && peer.id() == member) {
            end();
        }
    }

    /** Sends what has come into being. What to put into the order now; null if nothing. */
    MemberChange settle(long view, long nowNanos) {
        if (peer == null) {
            return null;
        }
        if (peer.isSilent(nowNanos)) {
            giveUp("it is silent");
            return null;
        }
        send(peer::more);
        if (peer == null || peer.isMember() || proposed || peer.id() != members.size() || !peer.isReady()) {
            return null;
        }
        proposed = true;
        return new MemberChange(
                view + 1,
                members.size() + 1,
                peer.first().incarnation(),
                peer.first().address());
    }

    /** Whether the group has to go slower, or whoever joins would never catch up. */
    boolean holdsTurn() {
        return peer != null && peer.isFarBehind();
    }

    private void giveUp(String why) {
        log.givenUp(peer.toString(), why);
        givenUp.add(peer.first().incarnation());
        if (givenUp.size() > REMEMBERED) {
            givenUp.remove();
        }
        end();
    }

    private void end() {
        peer.close();
        peer = null;
    }

    /** Who joins, for a person; empty if nobody does. */
    String hint() {
        return peer == null ? "" : peer + (peer.isMember() ? " takes its place" : " is joining");
    }
}
