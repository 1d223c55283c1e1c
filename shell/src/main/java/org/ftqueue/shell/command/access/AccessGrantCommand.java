package org.ftqueue.shell.command.access;

import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.Right;
import org.ftqueue.api.Rights;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Field;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "grant",
        description = "Grant rights to a client, in addition to its current rights.",
        footer = {
            "",
            "Examples:",
            "  ftq access grant billing push,take 'invoice*'",
            "  ftq access grant dashboard read '*'",
            "  ftq access grant ann admin",
            "  ftq access grant bob chat",
            "",
            "'ftq help access' says what each right is for."
        })
final class AccessGrantCommand extends ShellCommand {
    @Parameters(index = "0", paramLabel = "CLIENT", description = "Client name, as in its certificate or access key.")
    private String name;

    @Parameters(
            index = "1",
            paramLabel = "RIGHTS",
            completionCandidates = RightWords.class,
            description =
                    "Comma-separated list of read, push, take, declare, manage, backup, monitor and admin; or chat.")
    private String words;

    @Parameters(
            index = "2",
            arity = "0..1",
            paramLabel = "GLOB",
            description = {
                "Pattern for queue labels: * matches any text, ? one character, and a backslash escapes the "
                        + "next character.",
                "Not for backup, monitor, admin and chat."
            })
    private String pattern;

    @Override
    protected ExitCode run(Invocation shell) {
        if (RightWords.isChat(words, pattern)) {
            return AccessCommands.changeChat(shell, name, AccessCommand.GrantChat::new);
        }
        Rights rights = RightWords.parse(words);
        if (pattern == null
                && !rights.has(Right.ADMIN)
                && !rights.minus(Rights.OF_CLUSTER).isEmpty()) {
            throw Failure.usage("on which queues? Give a label or a pattern; '*' is every queue");
        }
        String queues = pattern == null ? AccessGrant.EVERY_QUEUE : pattern;
        AccessGrant grant = Invocation.checked(() -> new AccessGrant(name, rights, queues));
        return AccessCommands.changeRights(
                shell,
                new AccessCommand.Grant(grant),
                Field.notPlain("name", name),
                Field.notPlain("rights", rights.toString()),
                Field.notPlain("pattern", queues));
    }
}
