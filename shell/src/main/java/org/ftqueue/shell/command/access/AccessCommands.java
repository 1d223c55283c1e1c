package org.ftqueue.shell.command.access;

import java.util.function.Function;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.ChatRules;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectionDetail.LockedOut;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.report.RejectionHints;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.AccessState;
import org.ftqueue.shell.invocation.CommandGroup;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.invocation.Subcommands;
import org.ftqueue.shell.render.Field;
import picocli.CommandLine.Command;

/** {@code ftq access}: who may do what. */
@Command(
        name = "access",
        description = {
            "Manage access control: rights, access keys and revoked certificates.",
            "A new cluster with TLS has access control, and the client 'admin' is its admin.",
            "A client is identified by the name in its certificate, or the name of its access key."
        },
        footer = {
            "",
            "Rights on queues, granted by label pattern:",
            "  read     count jobs and read them without removing them",
            "  push     add jobs",
            "  take     pop, lease and count jobs",
            "  declare  create queues, schedules and batches; change settings that remove no job",
            "  manage   declare; also pause, purge and destroy queues, and delete jobs",
            "For the whole cluster:",
            "  backup   download a backup",
            "  monitor  read all metrics",
            "  chat     use chat",
            "  admin    all rights on every queue; manage members, backups, limits and rights",
            "",
            "To begin:",
            "  ftq access grant ann admin",
            "  ftq access grant billing push,take 'invoice*'"
        })
@Subcommands({
    AccessShow.class,
    AccessGrantCommand.class,
    AccessRevoke.class,
    AccessKeyCommand.class,
    AccessKeys.class,
    AccessRevokeKey.class,
    CertificateRevocation.Revoke.class,
    CertificateRevocation.Reinstate.class,
    CertificateRevocation.Listing.class,
    AccessChat.class,
    AccessCommands.Enable.class,
    AccessCommands.Disable.class
})
public final class AccessCommands extends CommandGroup {
    @Command(
            name = "enable",
            description = {
                "Turn access control on, so that clients need granted rights.",
                "Needs the right 'admin'. The certificates of cluster members always have that right."
            },
            footer = {"", "Examples:", "  ftq access grant ann admin", "  ftq access enable"})
    static final class Enable extends ShellCommand {
        @Override
        protected ExitCode run(Invocation shell) {
            try {
                ExitCode code = change(shell, new AccessCommand.Enable(), Field.notPlain("enabled", true));
                SchedulesWithoutCreator.report(shell);
                return code;
            } catch (Failure failure) {
                throw failure.detail(LockedOut.class)
                        .map(caller -> RejectionHints.of(caller, ShellWord.operands(caller.name(), "admin")))
                        .map(line -> failure.because(line + " (" + Reason.NO_ADMIN + ")"))
                        .orElse(failure);
            }
        }
    }

    @Command(
            name = "disable",
            description = "Turn access control off, so that every client may do everything. Grants are kept.",
            footer = {
                "",
                "Examples:",
                "  ftq access disable",
                "  ftq access disable --certificate n1.pem      when no admin is left: as a node"
            })
    static final class Disable extends ShellCommand {
        @Override
        protected ExitCode run(Invocation shell) {
            return change(shell, new AccessCommand.Disable(), Field.notPlain("enabled", false));
        }
    }

    /** Sends a grant or a revocation of the right to chat, and prints it as one of another right. */
    static ExitCode changeChat(Invocation shell, String name, Function<String, AccessCommand> command) {
        return changeRights(
                shell,
                Invocation.checked(() -> command.apply(name)),
                Field.notPlain("name", name),
                Field.notPlain("rights", ChatRules.RIGHT),
                Field.notPlain("pattern", AccessGrant.EVERY_QUEUE));
    }

    /** Sends a grant or a revocation of rights, which is stored also while access control is off. */
    static ExitCode changeRights(Invocation shell, AccessCommand command, Field... fields) {
        ExitCode code = change(shell, command, fields);
        AccessState.warnIfOff(shell);
        return code;
    }

    static ExitCode change(Invocation shell, AccessCommand command, Field... fields) {
        Operations operations = new Operations(shell);
        return operations.print(operations.change(command), fields);
    }
}
