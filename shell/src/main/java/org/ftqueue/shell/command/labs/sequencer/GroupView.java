package org.ftqueue.shell.command.labs.sequencer;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.ftqueue.api.NodeId;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.wire.datagram.MemberReport;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.Phase;
import org.ftqueue.lab.sequencer.config.GroupConfig;
import org.ftqueue.lab.sequencer.node.MemberProbe;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.local.LocalProcesses;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import org.ftqueue.shell.targets.LabView;

/**
 * The members of a sequencer group as they answered, one by one, at about one moment. Not a consistent cut.
 *
 * @param members every member that is known, in order of ids; those without an id last
 */
public record GroupView(List<Member> members) implements LabView {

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
        return choice.allMembers() ? ask(choice.nodes(), timeout) : of(choice.nodes(), timeout);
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
        return ask(NodeAddress.parseList(config.address()), timeout);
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
        return ask(
                welcome.members().stream()
                        .map(address -> NodeAddress.parse("udp://" + address))
                        .toList(),
                timeout);
    }

    /** @param members all of them, in the order of their ids */
    private static GroupView ask(List<NodeAddress> members, Duration timeout) {
        List<CompletableFuture<Optional<MemberReport>>> asked = members.stream()
                .map(address -> MemberProbe.report(address, timeout)
                        .handle((answer, silence) -> Optional.ofNullable(answer).map(MemberProbe.Answer::report)))
                .toList();
        return new GroupView(IntStream.range(0, members.size())
                .mapToObj(id -> new Member(
                        OptionalInt.of(id), members.get(id), asked.get(id).join()))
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

    @Override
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

    @Override
    public boolean answers() {
        return !answering().isEmpty();
    }

    @Override
    public String state() {
        return availability().words();
    }

    @Override
    public long progress() {
        return furthest().map(report -> report.protocol().nextDelivered()).orElse(-1L);
    }

    @Override
    public boolean needsAllMembers() {
        return true;
    }

    @Override
    public Optional<String> causeOf(Failure failure, Optional<NodeId> only) {
        String silent = String.join(", ", notAnswering());
        if (!answers()) {
            return Optional.of("no member of the group answers: " + silent);
        }
        return availability() == Availability.STALLED && !silent.isEmpty()
                ? Optional.of(
                        "the group is blocked: " + countOfAnswering() + ", all are needed; not answering: " + silent)
                : Optional.empty();
    }

    @Override
    public List<Copy> copies(Invocation shell) {
        // Members may have joined or left since the configuration was written.
        boolean outdated = answering().stream().anyMatch(report -> report.members() != members.size());
        GroupView current = outdated ? of(shell.cluster().nodes(), shell.patience()) : this;
        return current.members.stream()
                .map(member -> new Copy(
                        member.id().stream().mapToObj(Integer::toString).findFirst(),
                        member.report().isPresent(),
                        index -> MemberProbe.digest(member.address(), index, Invocation.NODE_PATIENCE)))
                .toList();
    }

    @Override
    public LocalProcesses<?> processesIn(Path directory) throws IOException {
        return LocalGroup.open(LocalGroup.resolved(directory));
    }

    @Override
    public boolean isRunning() {
        return availability() == Availability.RUNNING;
    }

    @Override
    public List<NodeAddress> addresses() {
        return members.stream().map(Member::address).toList();
    }

    @Override
    public String prompt() {
        return isRunning() ? answering().size() + " of " + members.size() : "(" + state() + ")";
    }

    @Override
    public void printSummary(Invocation shell) {
        Optional<MemberReport> furthest = furthest();
        shell.print(Result.one(
                Field.everywhere("group", name()),
                Field.everywhere("standing", availability().words()),
                Field.everywhere(
                        "turn", furthest.map(report -> report.protocol().turn())),
                Field.everywhere("answering", answering().size()),
                Field.everywhere("members", members().size()),
                Field.everywhere(
                        "queues", furthest.map(report -> report.process().queues())),
                Field.everywhere(
                        "items", furthest.map(report -> report.process().items())),
                Field.notPlain("silent", new Cell.Names(notAnswering()))));
        hints().forEach(shell.output()::remark);
    }
}
