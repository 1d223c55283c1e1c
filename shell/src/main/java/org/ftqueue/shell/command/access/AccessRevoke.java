package org.ftqueue.shell.command.access;

import java.util.Optional;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.Rights;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Field;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "revoke",
        description = {
            "Revoke a client's rights: all, some, or some for one pattern.",
            "Fails if the client has none of these rights, or if it would remove the last admin while access",
            "control is on."
        },
        footer = {
            "",
            "Examples:",
            "  ftq access revoke billing                       all its rights",
            "  ftq access revoke billing take                  on every pattern",
            "  ftq access revoke billing take 'invoice*'       on this granted pattern"
        })
final class AccessRevoke extends ShellCommand {
    @Parameters(index = "0", paramLabel = "CLIENT", description = "Client name, as in its certificate or access key.")
    private String name;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "RIGHTS",
            completionCandidates = RightWords.class,
            description = "Comma-separated rights to revoke (default: all, including chat).")
    private String words = Rights.ALL.toString();

    @Parameters(
            index = "2",
            arity = "0..1",
            paramLabel = "GLOB",
            description = "Revoke only the rights that were granted for this pattern.")
    private String pattern;

    @Override
    protected ExitCode run(Invocation shell) {
        if (RightWords.isChat(words, pattern)) {
            return AccessCommands.changeChat(shell, name, AccessCommand.RevokeChat::new);
        }
        Rights rights = RightWords.parse(words);
        Optional<String> queues = Optional.ofNullable(pattern);
        return AccessCommands.changeRights(
                shell,
                Invocation.checked(() -> new AccessCommand.Revoke(name, rights, queues)),
                Field.notPlain("name", name),
                Field.notPlain("rights", rights.toString()),
                Field.notPlain("pattern", queues));
    }
}
