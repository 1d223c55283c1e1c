package org.ftqueue.lab.sequencer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Packet;

/**
 * All frames of this member. One that has no number waits: it is ready when the frames of its client before it have
 * numbers or are ready as well, otherwise blocked. A ready frame is kept until it has a number. A blocked one makes room
 * when there is none, for nobody could order it, and its client has to send an earlier one again in any case.
 */
final class Frames {
    /** A client may be so many frames ahead of what it has heard the fate of. */
    static final int WINDOW = 256;

    private final SequencerSettings settings;
    private final Rules rules;
    private final Clients clients;
    private final Refusals refusals;
    private final Map<FrameId, Frame> frames = new HashMap<>();
    private final FrameList ready = new FrameList();
    private final FrameList blocked = new FrameList();

    Frames(SequencerSettings settings, StartingPoint start, Rules rules, Refusals refusals) {
        this.settings = settings;
        this.rules = rules;
        this.refusals = refusals;
        clients = new Clients(settings.maxClients(), start.clients());
    }

    /** The next frame of each client, as far as the order is known. */
    List<StartingPoint.Client> clients() {
        return clients.known();
    }

    /** Null if it is neither waiting nor part of a number that is remembered. */
    Frame find(FrameId id) {
        return frames.get(id);
    }

    boolean isOrdered(FrameId id) {
        return rules.isOrdered(id.sequence(), next(id.client()));
    }

    /** No client that keeps to its window sends this. */
    boolean isTooFarAhead(Packet.Data data) {
        long next = Math.max(next(data.id().client()), data.acknowledgedThrough() + 1);
        return data.id().sequence() - next >= WINDOW;
    }

    /** Sequence of the client's next frame to be ordered, as far as the order is known; 1 for a client that is not known. */
    long next(long client) {
        return clients.next(client);
    }

    /**
     * Keeps a frame until it has a number.
     *
     * @param shares how much of the room for waiting frames it may take part in
     * @return null if there is no room
     */
    Frame keep(Packet.Data data, int shares) {
        boolean isReady = isReady(data.id());
        if (!makeRoom(data.payload().length, isReady, shares)) {
            return null;
        }
        Frame frame = new Frame(data.id(), data);
        frames.put(frame.id(), frame);
        if (isReady) {
            ready.add(frame);
            unblock(frame.id().client(), frame.id().sequence() + 1);
        } else {
            blocked.add(frame);
        }
        return frame;
    }

    private boolean isReady(FrameId id) {
        if (rules.isNext(id.sequence(), next(id.client()))) {
            return true;
        }
        Frame before = id.sequence() == 1 ? null : frames.get(new FrameId(id.client(), id.sequence() - 1));
        return before != null && before.list == ready;
    }

    private boolean makeRoom(int bytes, boolean forReady, int shares) {
        long most = (long) settings.maxWaitingFrames() * shares;
        long mostBytes = settings.maxWaitingBytes() * shares;
        while (waiting() >= most || ready.bytes() + blocked.bytes() + bytes > mostBytes) {
            if (!forReady || blocked.isEmpty()) {
                return false;
            }
            drop(blocked.first());
        }
        return true;
    }

    boolean isBlocked(Frame frame) {
        return frame.list == blocked;
    }

    /** Forgets a frame that nobody can order yet. */
    void drop(Frame waiting) {
        blocked.remove(waiting);
        frames.remove(waiting.id());
    }

    /** A number is these frames, those that are missing included. They wait no longer. */
    Numbered number(Packet.Order order) {
        Numbered numbered = new Numbered(order);
        for (FrameId id : order.frames()) {
            Frame frame = frames.get(id);
            if (frame == null) {
                frame = new Frame(id, null);
                frames.put(id, frame);
            } else if (frame.isWaiting()) {
                frame.list.remove(frame);
            } else {
                throw new IllegalStateException(
                        "frame " + id + " was given number " + frame.numbered().number() + " and again by " + order);
            }
            numbered.add(frame);
        }
        return numbered;
    }

    /**
     * Everything before this number was taken into account: now its frames are.
     *
     * @throws IllegalStateException if one of them is not the next of its client
     */
    void ordered(Packet.Order order) {
        for (FrameId id : order.frames()) {
            long next = next(id.client());
            if (!rules.isNext(id.sequence(), next)) {
                throw new IllegalStateException("the next frame of its client is " + next + ", not that of " + order);
            }
            clients.ordered(id);
            unblock(id.client(), id.sequence() + 1);
        }
        clients.forgetEldest().forEach(this::block);
    }

    private void unblock(long client, long sequence) {
        Frame frame = frames.get(new FrameId(client, sequence));
        while (frame != null && frame.list == blocked) {
            blocked.remove(frame);
            ready.add(frame);
            frame = frames.get(new FrameId(client, frame.id().sequence() + 1));
        }
    }

    private void block(StartingPoint.Client forgotten) {
        Frame frame = frames.get(new FrameId(forgotten.id(), forgotten.next()));
        while (frame != null && frame.list == ready) {
            ready.remove(frame);
            blocked.add(frame);
            frame = frames.get(new FrameId(forgotten.id(), frame.id().sequence() + 1));
        }
    }

    /** What goes under the next number: those that have been ready for longest. */
    List<FrameId> nextOrder() {
        List<FrameId> next = new ArrayList<>();
        long bytes = 0;
        for (Frame frame = ready.first();
                frame != null && next.size() < settings.maxOrderFrames();
                frame = frame.after) {
            bytes += frame.bytes();
            if (bytes > settings.maxOrderBytes() && !next.isEmpty()) {
                break;
            }
            next.add(frame.id());
        }
        return next;
    }

    /** Those that have been ready for longest. */
    List<Packet.Data> firstReady(int most) {
        List<Packet.Data> first = new ArrayList<>();
        for (Frame frame = ready.first(); frame != null && first.size() < most; frame = frame.after) {
            first.add(frame.data());
        }
        return first;
    }

    /** Every member has delivered it. */
    void forget(Numbered everywhere) {
        for (Frame frame : everywhere.frames()) {
            frames.remove(frame.id());
            refusals.forget(frame.id());
        }
    }

    boolean isReady() {
        return !ready.isEmpty();
    }

    /** Frames without a number. */
    int waiting() {
        return ready.size() + blocked.size();
    }
}
