package org.ftqueue.shell.command.access;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.KeyInfo;
import org.ftqueue.internal.chat.Replies;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Table;
import picocli.CommandLine.Command;

@Command(
        name = "keys",
        description = {
            "List the access keys with their client names, creation times and expiry times.",
            "Plain output has four columns, separated by tabs: id, name, made, until."
        },
        footer = {"", "Examples:", "  ftq access keys", "  ftq access keys -o json"})
final class AccessKeys extends ReadingCommand {

    @Override
    protected ExitCode run(Invocation shell) {
        Operations.Done done = new Operations(shell).read(new AccessCommand.Query.Keys());
        Instant now = Instant.now();
        Table<KeyInfo> table = new Table<KeyInfo>()
                .column(Column.everywhere("id"), KeyInfo::id)
                .column(Column.everywhere("name"), KeyInfo::name)
                .column(Column.everywhere("made").rank(1), key -> seconds(Instant.ofEpochMilli(key.madeMillis())))
                .column(
                        Column.everywhere("until"),
                        key -> key.leftMillis().isEmpty()
                                ? Cell.ABSENT
                                : seconds(now.plusMillis(key.leftMillis().getAsLong())));
        return shell.print(table.of("keys", Replies.accessKeys(done.applied()), done.position()));
    }

    private static Instant seconds(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS);
    }
}
