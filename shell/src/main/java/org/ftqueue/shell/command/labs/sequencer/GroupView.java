package org.ftqueue.shell.command.labs.sequencer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.wire.datagram.MemberReport;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.Phase;
import org.ftqueue.lab.sequencer.config.GroupConfig;
import org.ftqueue.lab.sequencer.node.MemberProbe;
import org.ftqueue.shell.environment.ClusterChoice;

/**
 * The members of a sequencer group as they answered, one by one, at about one moment. Not a consistent cut.
 *
 * @param members every member that is known, in order of ids; those without an id last
 */
public record GroupView(List<Member> members) {

    /** @param report empty if the member did not answer in time */
    public record Member(OptionalInt id, NodeAddress address, Optional<MemberReport> report) {}

    /** What the answers say of the group as a whole. */
    public enum Availability {
        /** All members take part. */
        RUNNING,
        /** It is not complete yet, or a new process wants to be one of its members. */
        JOINING,
        /** A member is silent, so that its turn does not pass. */
        STALLED,
        /** A member has met what the protocol excludes. */
        HALTED,
        UNREACHABLE;

        public String words() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public GroupView {
        members = List.copyOf(members);
    }

    /** Asks all members at the same time, those that the choice does not name too. */
    public static GroupView of(ClusterChoice choice, Duration timeout) {
        return choice.group().map(config -> of(config, timeout)).orElseGet(() -> of(choice.nodes(), timeout));
    }

    public Availability availability() {
        if (answering().isEmpty()) {
            return Availability.UNREACHABLE;
        }
        if (answering().stream().anyMatch(report -> report.phase() == Phase.HALTED)) {
            return Availability.HALTED;
        }
        if (answering().stream().anyMatch(report -> report.phase() == Phase.JOINING)) {
            return Availability.JOINING;
        }
        return allRun() ? Availability.RUNNING : Availability.STALLED;
    }

    /** Those that do not answer, each as {@code 2 (127.0.0.1:9002)}, or its address alone while no id is known. */
    public List<String> notAnswering() {
        return members.stream()
                .filter(member -> member.report().isEmpty())
                .map(member -> {
                    String address = member.address().hostAndPort();
                    return member.id().isPresent() ? member.id().getAsInt() + " (" + address + ")" : address;
                })
                .toList();
    }

    /** {@code 2 of 3 members answer}. */
    public String countOfAnswering() {
        return answering().size() + " of " + members.size() + " members answer";
    }

    /** The member that has delivered most knows most of the queues. */
    public Optional<MemberReport> furthest() {
        return answering().stream()
                .max(Comparator.comparingLong(report -> report.protocol().nextDelivered()));
    }

    /** Asks the members that the configuration names. */
    public static GroupView of(GroupConfig config, Duration timeout) {
        return ask(members(config), timeout);
    }

    /** Asks who the members are, and then all of them. */
    public static GroupView of(List<NodeAddress> some, Duration timeout) {
        CompletableFuture<Packet.Welcome> first = new CompletableFuture<>();
        CompletableFuture<?>[] hellos = some.stream()
                .map(address -> MemberProbe.welcome(address, timeout).thenAccept(first::complete))
                .toArray(CompletableFuture[]::new);
        // Of the futures behind the answers, not of the answers: whoever gave one has completed the first by then.
        CompletableFuture.allOf(hellos).whenComplete((all, silence) -> first.complete(null));
        Packet.Welcome welcome = first.join();
        if (welcome == null) {
            return new GroupView(some.stream()
                    .map(address -> new Member(OptionalInt.empty(), address, Optional.empty()))
                    .toList());
        }
        Map<Integer, NodeAddress> members = new TreeMap<>();
        for (String address : welcome.members()) {
            members.put(members.size(), NodeAddress.parse("udp://" + address));
        }
        return ask(members, timeout);
    }

    private static Map<Integer, NodeAddress> members(GroupConfig config) {
        Map<Integer, NodeAddress> members = new TreeMap<>();
        config.members().forEach(member -> members.put(member.id(), NodeAddress.parse("udp://" + member.address())));
        return members;
    }

    private static GroupView ask(Map<Integer, NodeAddress> members, Duration timeout) {
        Map<Integer, CompletableFuture<Optional<MemberReport>>> asked = new TreeMap<>();
        members.forEach((id, address) -> asked.put(
                id,
                MemberProbe.report(address, timeout)
                        .handle((answer, silence) -> Optional.ofNullable(answer).map(MemberProbe.Answer::report))));
        return new GroupView(asked.entrySet().stream()
                .map(entry -> new Member(
                        OptionalInt.of(entry.getKey()),
                        members.get(entry.getKey()),
                        entry.getValue().join()))
                .toList());
    }

    public List<MemberReport> answering() {
        return members.stream().flatMap(member -> member.report().stream()).toList();
    }

    /** Whether every member answers that it runs. */
    public boolean allRun() {
        return members.stream()
                .allMatch(member -> member.report()
                        .filter(report -> report.phase() == Phase.RUNNING)
                        .isPresent());
    }

    public Optional<String> name() {
        return answering().stream().map(MemberReport::group).findFirst();
    }

    /** What members wait for, each line once. */
    public List<String> hints() {
        Set<String> hints = new LinkedHashSet<>();
        answering().stream()
                .map(MemberReport::hint)
                .filter(hint -> !hint.isBlank())
                .forEach(hints::add);
        return new ArrayList<>(hints);
    }
}
