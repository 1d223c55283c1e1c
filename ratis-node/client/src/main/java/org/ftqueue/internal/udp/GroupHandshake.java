package org.ftqueue.internal.udp;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.ftqueue.internal.wire.datagram.Epoch;
import org.ftqueue.internal.wire.datagram.Header;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.Phase;

/**
 * What a client knows of its group, and when to ask again. A hello is sent until a member that orders has answered, and
 * again from time to time while something else is not answered: the group may have been restarted, and then it knows
 * neither the client nor its requests. Pure, as {@link FrameSender} is.
 */
public final class GroupHandshake {
    private static final long FIRST_WAIT = 20_000_000;
    private static final long LONGEST_WAIT = 500_000_000;

    private Optional<Group> group = Optional.empty();
    private long waitNanos = FIRST_WAIT;
    private long sentNanos;
    private long dueNanos;

    /**
     * One life of a group.
     *
     * @param members {@code host:port} of each, by id
     */
    public record Group(int id, String name, long epoch, int datagramBytes, List<String> members) {}

    /** What a welcome changed. */
    public enum News {
        NONE,
        /** Now there is a group that orders. */
        FOUND,
        /** A member has come or gone. */
        CHANGED,
        /** The group that was known is no more; another life of it has begun. */
        RESTARTED,
        /** There is no group that orders yet, and the welcome says why. */
        WAITING,
        /** A group of the same name answers that has no member in common with the known one: nobody knows which was meant. */
        ANOTHER
    }

    public GroupHandshake(long nowNanos) {
        this.sentNanos = nowNanos - FIRST_WAIT;
        this.dueNanos = nowNanos;
    }

    /** The group, once a member of it that orders was heard. */
    public Optional<Group> group() {
        return group;
    }

    /** @return whether to send a hello now; the next one is then planned */
    public boolean due(long nowNanos) {
        if (dueNanos - nowNanos > 0) {
            return false;
        }
        sentNanos = nowNanos;
        dueNanos = nowNanos + waitNanos;
        waitNanos = Math.min(2 * waitNanos, LONGEST_WAIT);
        return true;
    }

    public long dueNanos() {
        return dueNanos;
    }

    /** The group answers, or has just been asked something. */
    public void postpone(long nowNanos) {
        dueNanos = nowNanos + LONGEST_WAIT;
    }

    /** Somebody speaks as if the group were another one by now. */
    public void hurry() {
        dueNanos = sentNanos + FIRST_WAIT;
    }

    public News onWelcome(Header header, Packet.Welcome welcome) {
        if (welcome.phase() != Phase.RUNNING || welcome.members().isEmpty()) {
            return group.isPresent() ? News.NONE : News.WAITING;
        }
        Group heard =
                new Group(header.group(), welcome.group(), header.epoch(), welcome.datagramBytes(), welcome.members());
        if (group.isPresent() && Epoch.isSameLife(group.get().epoch(), heard.epoch())) {
            waitNanos = LONGEST_WAIT;
            boolean changed = Epoch.isNewer(heard.epoch(), group.get().epoch());
            group = changed ? Optional.of(heard) : group;
            return changed ? News.CHANGED : News.NONE;
        }
        if (group.isPresent() && Collections.disjoint(group.get().members(), heard.members())) {
            return News.ANOTHER;
        }
        News news = group.isPresent() ? News.RESTARTED : News.FOUND;
        group = Optional.of(heard);
        waitNanos = LONGEST_WAIT;
        return news;
    }
}
