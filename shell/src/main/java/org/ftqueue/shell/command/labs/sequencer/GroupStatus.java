package org.ftqueue.shell.command.labs.sequencer;

import java.util.Optional;
import org.ftqueue.internal.wire.datagram.MemberReport;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;

/** A sequencer group at a glance. */
final class GroupStatus {

    private GroupStatus() {}

    static Result of(GroupView view) {
        Optional<MemberReport> furthest = view.furthest();
        return Result.one(
                Field.everywhere("group", view.name()),
                Field.everywhere("standing", view.availability().words()),
                Field.everywhere(
                        "turn", furthest.map(report -> report.protocol().turn())),
                Field.everywhere("answering", view.answering().size()),
                Field.everywhere("members", view.members().size()),
                Field.everywhere(
                        "queues", furthest.map(report -> report.process().queues())),
                Field.everywhere(
                        "items", furthest.map(report -> report.process().items())),
                Field.notPlain("silent", new Cell.Names(view.notAnswering())));
    }
}
