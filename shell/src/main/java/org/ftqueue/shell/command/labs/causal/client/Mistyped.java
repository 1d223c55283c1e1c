package org.ftqueue.shell.command.labs.causal.client;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import org.ftqueue.shell.invocation.Nearest;

/**
 * Lines that are a slip away from a command. A person is asked rather than heard by everybody: saying it again costs a word,
 * and what is posted cannot be taken back. Scripts were read before they run.
 */
final class Mistyped {
    private static final List<String> ALONE =
            List.of("lost", "found", "glad", "wait", "read", "context", "status", "help", "exit", "quit");
    /** Of their neighbours in a dictionary, most are words of sentences. */
    private static final List<String> WITH_WORDS = List.of("say", "get", "put");

    private Mistyped() {}

    /** What to say of the line; empty if it is a command, or a text. */
    static Optional<String> hint(String line) {
        Matcher words = Typed.FIRST_WORD.matcher(line.strip());
        if (!(Typed.parse(line) instanceof Typed.Say say) || !say.text().equals(line.strip()) || !words.matches()) {
            return Optional.empty();
        }
        String first = words.group(1).toLowerCase(Locale.ROOT);
        String rest = words.group(2);
        boolean alone = rest.isEmpty();
        boolean seconds = Typed.seconds(rest) instanceof Typed.Wait;
        return (alone ? ALONE : seconds ? List.of("wait") : WITH_WORDS)
                .stream()
                        .filter(command -> command.length() > 3
                                ? Nearest.distance(first, command) <= 1
                                : isSwapped(first, command))
                        .findFirst()
                        .map(command -> "did you mean '" + command + "'? 'say " + line.strip() + "' posts the line");
    }

    private static boolean isSwapped(String typed, String meant) {
        for (int i = 1; i < typed.length(); i++) {
            String swapped = typed.substring(0, i - 1) + typed.charAt(i) + typed.charAt(i - 1) + typed.substring(i + 1);
            if (swapped.equals(meant)) {
                return true;
            }
        }
        return false;
    }
}
