package org.ftqueue.shell.command.access;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.AccessRules;
import org.ftqueue.api.ChatRules;
import org.ftqueue.internal.chat.Replies;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.AccessState;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Table;
import picocli.CommandLine.Command;

@Command(
        name = "show",
        description = {
            "Show the granted rights, and whether access control is on.",
            "Without the right 'admin', you see only your own rights.",
            "Plain output has three columns, separated by tabs: name, rights, pattern."
        },
        footer = {"", "Examples:", "  ftq access show", "  ftq access show -o json"})
final class AccessShow extends ReadingCommand {
    private record Row(String name, String rights, String pattern) {}

    private static final Table<Row> TABLE = new Table<Row>()
            .column(Column.everywhere("name"), Row::name)
            .column(Column.everywhere("rights"), Row::rights)
            .column(Column.everywhere("pattern"), Row::pattern);

    @Override
    protected ExitCode run(Invocation shell) {
        Operations operations = new Operations(shell);
        Operations.Done done = AccessState.readRules(operations);
        AccessRules rules = Replies.accessRules(done.applied());
        ChatRules chat = chatRules(operations);
        List<Row> rows = new ArrayList<>();
        rules.grants()
                .forEach(grant -> rows.add(new Row(grant.name(), grant.rights().toString(), grant.pattern())));
        chat.clients().forEach(name -> rows.add(new Row(name, ChatRules.RIGHT, AccessGrant.EVERY_QUEUE)));
        rows.sort(Comparator.comparing(Row::name));
        shell.print(TABLE.of(
                "grants",
                rows,
                Field.onlyData("enabled", rules.enabled()),
                Field.onlyData("chat", chat.mode().word()),
                done.position()));
        if (shell.output().forPeople()) {
            shell.output()
                    .remark(
                            rules.enabled()
                                    ? "access control is on"
                                    : "access control is off: every client has all rights; 'ftq access enable'");
            if (chat.mode() == ChatRules.Mode.OFF) {
                shell.output().remark("chat is off");
            } else if (chat.mode() == ChatRules.Mode.OPEN && rules.enabled()) {
                shell.output().remark("chat is open to every client; 'ftq access chat on' makes it need a right");
            }
        }
        return ExitCode.APPLIED;
    }

    private static ChatRules chatRules(Operations operations) {
        return Replies.chatRules(operations.read(new AccessCommand.Query.Chat()).applied());
    }
}
