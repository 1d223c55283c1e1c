package org.ftqueue.shell.command.access;

import org.ftqueue.api.AccessCommand;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Field;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "revoke-key",
        description = "Revoke an access key. This applies immediately, even to clients that are connected with it.",
        footer = {"", "Examples:", "  ftq access keys", "  ftq access revoke-key 1a2b3c4d"})
final class AccessRevokeKey extends ShellCommand {
    @Parameters(
            paramLabel = "ID",
            description = "Id of the key, as 'ftq access keys' lists it. The key itself also contains the id.")
    private String id;

    @Override
    protected ExitCode run(Invocation shell) {
        return AccessCommands.change(
                shell, Invocation.checked(() -> new AccessCommand.RevokeKey(id)), Field.notPlain("id", id));
    }
}
