package org.ftqueue.shell.command.session;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.SessionId;
import org.ftqueue.api.SessionInfo;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.PartialWork;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Field;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "close",
        description = {
            "Close sessions and drop their cached responses. Prints how many were closed.",
            "A client that is still running continues in a new session.",
            "If it was retrying a request, the outcome of that request stays unknown."
        },
        footer = {
            "",
            "Examples:",
            "  ftq session close 1042-3 1057-0",
            "  ftq session close --identity guest",
            "  ftq session close --idle 1h"
        })
final class SessionClose extends ShellCommand {
    @Parameters(arity = "0..*", paramLabel = "ID", description = "Sessions to close, as 'ftq session list' shows them.")
    private List<String> ids = new ArrayList<>();

    @Mixin
    private SessionFilter filter = new SessionFilter();

    @Override
    protected ExitCode run(Invocation shell) {
        if (!ids.isEmpty()) {
            return closeNamed(shell);
        }
        if (!filter.isGiven()) {
            throw Failure.usage("no sessions are selected; give their ids, --identity NAME or --idle DURATION");
        }
        if (shell.options().requestId().isPresent()) {
            throw Failure.usage("--request-id goes with session ids only; run this command again without it");
        }
        PartialWork work = new PartialWork(shell);
        Operations operations = work.operations();
        List<Operations.Done> closings = new ArrayList<>();
        LongSupplier closed =
                () -> closings.stream().mapToLong(Operations.Done::number).sum();
        Operations.Done lastRead = work.run(
                failure -> PartialWork.repeatable(failure, closed.getAsLong(), "session", "closed"),
                () -> filter.forEachPage(operations, sessions -> {
                    if (!sessions.isEmpty()) {
                        closings.add(operations.change(
                                close(sessions.stream().map(SessionInfo::id).toList())));
                    }
                }));
        Operations.Done last = closings.isEmpty() ? lastRead : closings.get(closings.size() - 1);
        return operations.print(last, Field.everywhere("closed", closed.getAsLong()));
    }

    private ExitCode closeNamed(Invocation shell) {
        if (filter.namesIdentity()) {
            throw Failure.usage("--identity does not go with session ids; give one or the other");
        }
        AccessCommand command = Invocation.checked(
                () -> close(ids.stream().map(SessionId::parse).toList()));
        Operations operations = new Operations(shell);
        Operations.Done done = operations.change(command);
        return operations.print(done, Field.everywhere("closed", done.number()));
    }

    /** The cluster checks the idle time again, since a session may have been used after it was listed. */
    private AccessCommand close(List<SessionId> sessions) {
        return new AccessCommand.CloseSessions(sessions, filter.idleMillis());
    }
}
