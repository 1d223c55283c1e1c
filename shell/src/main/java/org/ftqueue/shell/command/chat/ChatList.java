package org.ftqueue.shell.command.chat;

import java.util.List;
import java.util.regex.Pattern;
import org.ftqueue.api.AccountPage.AccountSummary;
import org.ftqueue.api.NamePattern;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "list",
        description = {
            "List accounts in order of their names.",
            "Plain output has three columns, separated by tabs: id, name, whether logged in."
        },
        footer = {
            "",
            "Examples:",
            "  ftq chat list",
            "  ftq chat list 'a*'",
            "  ftq chat list --regex '(alice|bob)[0-9]*'",
            "  ftq chat list -o json"
        })
final class ChatList extends ReadingCommand {
    private static final Pattern REGEX_SIGN = Pattern.compile("\\.[*?]|[\\[(|+^$]|\\\\[dws]");
    private static final Table<AccountSummary> TABLE = new Table<AccountSummary>()
            .column(Column.everywhere("id"), AccountSummary::id)
            .column(Column.everywhere("name"), AccountSummary::name)
            .column(Column.everywhere("loggedIn"), AccountSummary::loggedIn);

    @Parameters(
            arity = "0..1",
            paramLabel = "PATTERN",
            defaultValue = "",
            description = "Case-insensitive pattern for the whole name: * matches any text, ? one character, and a "
                    + "backslash escapes the next character.")
    private String pattern;

    @Option(names = "--regex", description = "The pattern is a regular expression (RE2).")
    private boolean regularExpression;

    @Override
    protected ExitCode run(Invocation shell) {
        NamePattern.Syntax syntax =
                regularExpression ? NamePattern.Syntax.REGULAR_EXPRESSION : NamePattern.Syntax.WILDCARD;
        NamePattern names = Invocation.checked(() -> new NamePattern(syntax, pattern));
        List<AccountSummary> accounts = new ChatOperations(shell).accounts(names);
        ExitCode code = shell.print(TABLE.of("accounts", accounts));
        if (accounts.isEmpty()
                && !regularExpression
                && REGEX_SIGN.matcher(pattern).find()) {
            shell.output()
                    .remark(
                            "no name matches: a pattern has only the wildcards * and ?; for a regular expression, add --regex");
        }
        return code;
    }
}
