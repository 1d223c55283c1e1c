package org.ftqueue.shell.command.chat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.ftqueue.api.RejectedException;
import org.ftqueue.edge.line.LineCommand;
import org.ftqueue.shell.environment.Failure;

/**
 * A line of the chat's line protocol as a command of the shell.
 *
 * @param words the command that does the same
 * @param variables environment variables for that command alone: its password, which must not be among the words
 */
public record OpCode(List<String> words, Map<String, String> variables) {

    /**
     * Translates a line such as {@code 5|Ben|hi}.
     *
     * @throws Failure if it is malformed
     */
    public static OpCode of(String line) {
        LineCommand command = parse(line);
        if (command instanceof LineCommand.ListAccounts list) {
            String pattern = list.pattern().text();
            return pattern.isEmpty() ? chat("list") : chat("list", "--regex", "--", pattern);
        } else if (command instanceof LineCommand.Create create) {
            return chat("create", "--", create.name().text()).with(create.password());
        } else if (command instanceof LineCommand.LogIn login) {
            return chat("login", "--", login.name().text()).with(login.password());
        } else if (command instanceof LineCommand.Delete delete) {
            return delete.forced() ? chat("delete", "--force") : chat("delete");
        } else if (command instanceof LineCommand.Send send) {
            return chat("send", "--", send.recipient().text(), send.text());
        }
        return chat(command instanceof LineCommand.LogOut ? "logout" : "read");
    }

    /** Parses as the line port does, except that a backslash in a message is text. Throws a {@link Failure} for a malformed line. */
    static LineCommand parse(String line) {
        String escaped = line.startsWith("5|") ? escapedText(line) : line;
        try {
            return LineCommand.parse(escaped.getBytes(StandardCharsets.UTF_8));
        } catch (RejectedException malformed) {
            throw Failure.usage(String.valueOf(malformed.getMessage()));
        }
    }

    private static String escapedText(String line) {
        int text = line.indexOf('|', 2) + 1;
        return line.substring(0, text) + line.substring(text).replace("\\", "\\\\");
    }

    private static OpCode chat(String... words) {
        return new OpCode(Stream.concat(Stream.of("chat"), Stream.of(words)).toList(), Map.of());
    }

    private OpCode with(Optional<char[]> password) {
        return password.map(given -> new OpCode(words, Map.of(PasswordOptions.VARIABLE, new String(given))))
                .orElse(this);
    }

    /** Leaves out the password. */
    @Override
    public String toString() {
        return String.join(" ", words);
    }
}
