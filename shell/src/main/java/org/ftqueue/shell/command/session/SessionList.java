package org.ftqueue.shell.command.session;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.api.Identity;
import org.ftqueue.api.SessionInfo;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "list",
        description = {
            "List open sessions, oldest first, with the responses that the cluster caches for them.",
            "A session has an owner only if access control was on when it was opened.",
            "The real idle time is up to a minute longer than the one shown.",
            "Plain output has five columns, separated by tabs: id, owner, idle seconds, answers, bytes."
        },
        footer = {
            "",
            "Examples:",
            "  ftq session list",
            "  ftq session list --identity billing --idle 10m",
            "  ftq session list -o json"
        })
final class SessionList extends ReadingCommand {
    @Mixin
    private SessionFilter filter = new SessionFilter();

    @Override
    protected ExitCode run(Invocation shell) {
        List<SessionInfo> sessions = new ArrayList<>();
        Operations.Done last = filter.forEachPage(new Operations(shell), sessions::addAll);
        Table<SessionInfo> table = new Table<SessionInfo>()
                .column(Column.everywhere("id"), session -> session.id().toString())
                .column(Column.everywhere("owner"), session -> session.owner().map(SessionList::name))
                .column(Column.everywhere("idleSeconds").titled("idle s"), session -> session.idleMillis() / 1000)
                .column(Column.everywhere("answers").rank(1), SessionInfo::answers)
                .column(Column.everywhere("bytes"), SessionInfo::answerBytes);
        return shell.print(table.of("sessions", sessions, last.position()));
    }

    private static String name(Identity owner) {
        return owner.kind() == Identity.Kind.UNKNOWN ? "(no certificate)" : owner.name();
    }
}
