package org.ftqueue.shell.command.labs.sequencer;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.ftqueue.internal.wire.datagram.Drop;
import org.ftqueue.internal.wire.datagram.MemberReport;
import org.ftqueue.internal.wire.datagram.MemberReport.ProcessFigures;
import org.ftqueue.internal.wire.datagram.MemberReport.ProtocolFigures;
import org.ftqueue.shell.command.labs.sequencer.GroupView.Member;
import org.ftqueue.shell.local.LocalProcess;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import org.ftqueue.shell.render.Table;

/** The table of a group's members. One that does not answer is a row like the others. */
final class MemberTable {
    private static final Table<Map.Entry<Drop, Long>> DROPPED = new Table<Map.Entry<Drop, Long>>()
            .column(Column.everywhere("kind"), dropped -> kind(dropped.getKey()))
            .column(Column.everywhere("count"), Map.Entry::getValue);
    private static final Table<MemberReport.Silent> SILENT = new Table<MemberReport.Silent>()
            .column(Column.everywhere("id"), MemberReport.Silent::member)
            .column(Column.everywhere("millis"), MemberTable::heard);

    private MemberTable() {}

    static Result of(GroupView view) {
        return result(Optional.empty(), view);
    }

    /** With what this machine knows of the members' processes. */
    static Result of(LocalGroup group, GroupView view) {
        return result(
                Optional.of(group),
                view,
                Field.onlyData("address", group.config().address()));
    }

    private static Result result(Optional<LocalGroup> local, GroupView view, Field... more) {
        List<Field> about = new ArrayList<>(List.of(more));
        about.add(Field.onlyData("group", view.name()));
        about.add(Field.onlyData("running", view.allRun()));
        return table(local).of("members", view.members(), about.toArray(Field[]::new));
    }

    /** Ranks tell what a narrow terminal does without first. */
    private static Table<Member> table(Optional<LocalGroup> local) {
        Table<Member> table = new Table<Member>()
                .column(Column.everywhere("id"), Member::id)
                .column(Column.everywhere("phase").rank(1), MemberTable::phase)
                .column(Column.everywhere("nextDelivered").titled("delivers"), protocol(ProtocolFigures::nextDelivered))
                .column(Column.everywhere("nextOrdered").titled("orders"), protocol(ProtocolFigures::nextOrdered))
                .column(Column.everywhere("turn"), protocol(ProtocolFigures::turn))
                .column(Column.everywhere("waiting"), protocol(ProtocolFigures::waiting))
                .column(Column.everywhere("missing").titled("gaps"), protocol(ProtocolFigures::missing))
                .column(Column.notPlain("nacks").rank(3), protocol(ProtocolFigures::nacksSent))
                .column(Column.notPlain("repairs").rank(3), protocol(ProtocolFigures::repairsSent))
                .column(Column.notPlain("dropped").rank(4), report(MemberTable::dropped))
                .column(Column.notPlain("silent").rank(2), MemberTable::silent)
                .column(Column.notPlain("queues").rank(7), process(ProcessFigures::queues))
                .column(Column.notPlain("items").rank(6), process(ProcessFigures::items));
        local.ifPresent(group -> table.column(
                Column.everywhere("process").rank(1),
                member -> processOf(member, group).state()));
        return table.column(
                        Column.notPlain("pid").rank(8),
                        local.isPresent()
                                ? member -> processOf(member, local.get()).pid()
                                : process(ProcessFigures::pid))
                .column(
                        Column.notPlain("endpoint").rank(5),
                        member -> member.address().hostAndPort())
                .column(Column.onlyData("reachable"), member -> member.report().isPresent())
                .column(Column.onlyData("highest"), protocol(ProtocolFigures::highest))
                .column(Column.onlyData("stable"), protocol(ProtocolFigures::stable))
                .column(Column.onlyData("probes"), protocol(ProtocolFigures::probesSent))
                .column(Column.onlyData("refused"), protocol(ProtocolFigures::refused))
                .column(Column.onlyData("sessions"), process(ProcessFigures::sessions))
                .column(Column.onlyData("framesDelivered"), process(ProcessFigures::framesDelivered))
                .column(Column.onlyData("requestsDelivered"), process(ProcessFigures::requestsDelivered))
                .column(Column.onlyData("replyBytes"), process(ProcessFigures::replyBytes))
                .column(Column.onlyData("datagramsReceived"), process(ProcessFigures::datagramsReceived))
                .column(Column.onlyData("datagramsSent"), process(ProcessFigures::datagramsSent))
                .column(Column.onlyData("receiveBufferBytes"), process(ProcessFigures::receiveBufferBytes))
                .column(Column.onlyData("uptimeMillis"), process(ProcessFigures::uptimeMillis))
                .column(Column.onlyData("version"), report(MemberReport::version))
                .column(
                        Column.onlyData("hint"),
                        member -> member.report().map(MemberReport::hint).filter(hint -> !hint.isBlank()))
                .column(
                        Column.onlyJson("droppedByKind"),
                        member -> DROPPED.inside(member.report()
                                .map(MemberReport::dropped)
                                .orElse(Map.of())
                                .entrySet()))
                .column(
                        Column.onlyJson("silentSince"),
                        member -> SILENT.inside(
                                member.report().map(MemberReport::silent).orElse(List.of())));
    }

    private static Function<Member, Optional<?>> report(Function<MemberReport, ?> value) {
        return member -> member.report().map(value);
    }

    private static Function<Member, Optional<?>> protocol(Function<ProtocolFigures, ?> value) {
        return report(known -> value.apply(known.protocol()));
    }

    private static Function<Member, Optional<?>> process(Function<ProcessFigures, ?> value) {
        return report(known -> value.apply(known.process()));
    }

    private static LocalProcess processOf(Member member, LocalGroup group) {
        return group.process(member.id().orElseThrow());
    }

    private static String phase(Member member) {
        return member.report()
                .map(known -> known.phase().name().toLowerCase(Locale.ROOT))
                .orElse("unreachable");
    }

    private static long dropped(MemberReport report) {
        return report.dropped().values().stream().mapToLong(Long::longValue).sum();
    }

    private static Cell silent(Member member) {
        return new Cell.Names(member.report().map(MemberReport::silent).orElse(List.of()).stream()
                .map(silent -> Integer.toString(silent.member()))
                .toList());
    }

    private static Cell heard(MemberReport.Silent silent) {
        return silent.millis() == MemberReport.Silent.NEVER ? Cell.ABSENT : Cell.of(silent.millis());
    }

    /** {@code wrongCrc} for {@code WRONG_CRC}, as names in JSON are written. */
    private static String kind(Drop drop) {
        StringBuilder name = new StringBuilder();
        for (String word : drop.name().split("_")) {
            String lower = word.toLowerCase(Locale.ROOT);
            name.append(name.length() == 0 ? lower : Character.toUpperCase(lower.charAt(0)) + lower.substring(1));
        }
        return name.toString();
    }
}
