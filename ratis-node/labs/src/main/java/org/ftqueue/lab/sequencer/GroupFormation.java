package org.ftqueue.lab.sequencer;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.ftqueue.internal.wire.datagram.JoinRefusal;
import org.ftqueue.internal.wire.datagram.Packet.Hello;

/**
 * How members find each other: each says who it is and whom it heard, until all have heard the same processes; from
 * these follows the epoch. The member runs once everybody has said so, or somebody runs who heard this very process.
 *
 * <p>Because everybody is waited for, no two epochs of the same processes can run: whoever runs saw this member announce
 * exactly these processes, and a member that runs never announces others. Time is passed in. Not safe for use by two
 * threads.
 */
final class GroupFormation {
    static final long HELLO_NANOS = 100_000_000L;

    /** A process that was not heard for so long has made room for another one under its id. */
    private static final long GONE_NANOS = 1_000_000_000L;

    /**
     * Before, a process is a newcomer itself and turns nobody away: of two that disagree, the later one goes. Counted from its
     * first hello, which a busy computer may keep back for longer than this.
     */
    private static final long NEWCOMER_NANOS = 1_000_000_000L;

    private final GroupIdentity identity;
    private final List<Heard> heard;
    private OptionalLong firstHelloNanos = OptionalLong.empty();
    private List<Long> incarnations;
    private long epoch;

    /** The process that was heard last under an id. */
    private record Heard(long incarnation, InetSocketAddress from, long atNanos, List<Long> heard) {}

    /** What to do about a hello. */
    sealed interface Verdict {
        /** It belongs to the group. {@code answer}: the sender has not heard enough yet, and can hear it from here. */
        record Welcome(boolean answer) implements Verdict {}

        /** It is this member's own. */
        record Echo() implements Verdict {}

        /**
         * It does not belong to the group.
         *
         * @param tell whether the sender must go; a newcomer only notes it
         * @param hint for the person who started the sender
         * @param line for the person who looks after this member
         */
        record TurnAway(boolean tell, JoinRefusal why, String hint, String line) implements Verdict {}
    }

    GroupFormation(GroupIdentity identity) {
        this.identity = identity;
        this.heard = new ArrayList<>(Collections.nCopies(identity.members(), null));
        settle();
        if (identity.members() == 1) {
            run(incarnations);
        }
    }

    /** What this member says of itself. */
    Hello hello(long nowNanos) {
        if (firstHelloNanos.isEmpty()) {
            firstHelloNanos = OptionalLong.of(nowNanos);
        }
        return new Hello(
                identity.group(), identity.members(), identity.configuration(), identity.incarnation(), incarnations);
    }

    /** Whether all members were heard and agree; from then on nothing changes any more. */
    boolean running() {
        return epoch != 0;
    }

    /** 0 until {@link #running}. */
    long epoch() {
        return epoch;
    }

    /**
     * A hello arrived.
     *
     * @param sender from its header, as is {@code senderEpoch}
     */
    Verdict heard(int sender, long senderEpoch, Hello hello, InetSocketAddress from, long nowNanos) {
        if (sender == identity.self() && hello.incarnation() == identity.incarnation()) {
            return new Verdict.Echo();
        }
        Optional<Verdict> objection = objection(sender, hello, from, nowNanos);
        if (objection.isPresent()) {
            return objection.get();
        }
        if (!running()) {
            heard.set(sender, new Heard(hello.incarnation(), from, nowNanos, hello.heard()));
            settle();
            boolean heardMe = hello.heard().get(identity.self()) == identity.incarnation();
            if (senderEpoch != 0 && heardMe && senderEpoch == identity.epoch(hello.heard())) {
                run(hello.heard());
            } else if (allAgree()) {
                run(incarnations);
            }
        }
        return new Verdict.Welcome(senderEpoch == 0 && running());
    }

    private void run(List<Long> agreed) {
        incarnations = agreed;
        epoch = identity.epoch(agreed);
    }

    private void settle() {
        List<Long> now = new ArrayList<>(heard.size());
        for (Heard other : heard) {
            now.add(other == null ? 0L : other.incarnation());
        }
        now.set(identity.self(), identity.incarnation());
        incarnations = List.copyOf(now);
    }

    private boolean allAgree() {
        return others(member ->
                        heard.get(member) == null || !heard.get(member).heard().equals(incarnations))
                .isEmpty();
    }

    // ---- who does not belong here

    private Optional<Verdict> objection(int sender, Hello hello, InetSocketAddress from, long nowNanos) {
        String who = "member " + sender + " at " + text(from);
        String here = "member " + identity.self();
        if (!hello.group().equals(identity.group())) {
            return turnAway(
                    nowNanos,
                    JoinRefusal.OTHER_GROUP,
                    here + " belongs to group " + identity.group() + ", this process to " + hello.group(),
                    who + " belongs to group " + hello.group() + ", not to " + identity.group());
        }
        if (hello.members() != identity.members()) {
            return turnAway(
                    nowNanos,
                    JoinRefusal.OTHER_COUNT,
                    here + " was started with " + identity.members() + " members, this process with " + hello.members()
                            + ": give all the same configuration",
                    who + " was started with " + hello.members() + " members, this group has " + identity.members());
        }
        if (hello.configuration() != identity.configuration()) {
            return turnAway(
                    nowNanos,
                    JoinRefusal.OTHER_CONFIGURATION,
                    here + " was started with another configuration than this process: give all the same",
                    who + " was started with another configuration");
        }
        if (sender >= identity.members()) {
            return turnAway(
                    nowNanos,
                    JoinRefusal.NO_SUCH_ID,
                    "there is no member " + sender + "; the ids are " + ids(),
                    who + " does not exist; the ids are " + ids());
        }
        return sameId(sender, hello, from, nowNanos, who);
    }

    private Optional<Verdict> sameId(int sender, Hello hello, InetSocketAddress from, long nowNanos, String who) {
        if (sender == identity.self()) {
            return turnAway(
                    nowNanos,
                    JoinRefusal.SAME_ID,
                    "member " + sender + " runs already, at another address: each process needs an id of its own",
                    "another process says that it is member " + sender + " too, at " + text(from));
        }
        if (running()) {
            return incarnations.get(sender) == hello.incarnation()
                    ? Optional.empty()
                    : turnAway(
                            nowNanos,
                            JoinRefusal.RESTARTED,
                            "member " + sender
                                    + " was restarted while its group was running, and has lost state that the"
                                    + " others need: restart the whole group",
                            who + " was restarted and cannot take part: restart the whole group");
        }
        Heard before = heard.get(sender);
        boolean another = before != null && before.incarnation() != hello.incarnation();
        if (another && !before.from().equals(from) && nowNanos - before.atNanos() < GONE_NANOS) {
            return turnAway(
                    nowNanos,
                    JoinRefusal.SAME_ID,
                    "member " + sender + " runs already at " + text(before.from())
                            + ": each process needs an id of its own",
                    who + " claims the member id that " + text(before.from()) + " already has");
        }
        return Optional.empty();
    }

    private Optional<Verdict> turnAway(long nowNanos, JoinRefusal why, String hint, String line) {
        boolean tell =
                running() || firstHelloNanos.isPresent() && nowNanos - firstHelloNanos.getAsLong() >= NEWCOMER_NANOS;
        return Optional.of(new Verdict.TurnAway(tell, why, hint, line));
    }

    // ---- what is waited for

    /** One line for a person: whom the member waits for; empty once it runs. */
    String waitingFor() {
        if (running()) {
            return "";
        }
        List<Integer> unheard = unheard();
        if (!unheard.isEmpty()) {
            return "waiting for " + names(unheard) + " of " + ids();
        }
        List<Integer> unsettled = others(member -> !heard.get(member).heard().equals(incarnations));
        return "waiting until " + names(unsettled) + " of " + ids() + " heard from all members";
    }

    /** Members that have said nothing yet, by ascending id. */
    List<Integer> unheard() {
        return others(member -> heard.get(member) == null);
    }

    private List<Integer> others(IntPredicate condition) {
        return IntStream.range(0, heard.size())
                .filter(member -> member != identity.self() && condition.test(member))
                .boxed()
                .toList();
    }

    private static String names(List<Integer> members) {
        String list = members.stream().map(String::valueOf).collect(Collectors.joining(", "));
        return (members.size() == 1 ? "member " : "members ") + list;
    }

    private String ids() {
        return "0.." + (identity.members() - 1);
    }

    private static String text(InetSocketAddress address) {
        return address.getAddress().getHostAddress() + ":" + address.getPort();
    }
}
