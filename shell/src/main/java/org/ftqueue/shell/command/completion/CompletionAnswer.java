package org.ftqueue.shell.command.completion;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.shell.interactive.ShellCompletions;
import org.ftqueue.shell.interactive.Suggestion;

/**
 * What the scripts of {@code ftq completion} read: a line that says what the others are, and a line for each word.
 * {@code files}: the shell is to complete a path; {@code parts}: no blank follows; {@code words}: whole words.
 */
final class CompletionAnswer {

    private CompletionAnswer() {}

    /** Words quoted for bash to put where {@code part} stands at the end of {@code line}. */
    static List<String> forBash(ShellCompletions words, String line, String part) {
        BashLine typed = BashLine.of(line, part);
        if (words.isPath(typed.before())) {
            return List.of("files");
        }
        List<Suggestion> found = oneLined(words.at(typed.before(), typed.word()));
        return answer(
                found,
                found.stream()
                        .map(suggestion -> typed.replacement(suggestion.word()))
                        .toList());
    }

    /**
     * Words with notes, {@code WORD:NOTE}; zsh quotes by itself.
     *
     * @param typed the words behind {@code ftq} without their quotes, up to the cursor; the last may be empty
     */
    static List<String> forZsh(ShellCompletions words, List<String> typed) {
        List<String> before = typed.subList(0, typed.size() - 1);
        if (words.isPath(before)) {
            return List.of("files");
        }
        List<Suggestion> found = oneLined(words.at(before, typed.get(typed.size() - 1)));
        return answer(found, found.stream().map(CompletionAnswer::described).toList());
    }

    /** A line cannot carry a label with a line feed in it, nor would a terminal show it. */
    private static List<Suggestion> oneLined(List<Suggestion> words) {
        return words.stream()
                .filter(suggestion -> isOneLine(suggestion.word()))
                .map(suggestion -> isOneLine(suggestion.note()) ? suggestion : new Suggestion(suggestion.word(), ""))
                .toList();
    }

    private static boolean isOneLine(String text) {
        return text.chars().noneMatch(Character::isISOControl);
    }

    private static List<String> answer(List<Suggestion> found, List<String> lines) {
        boolean parts = !found.isEmpty()
                && found.stream()
                        .allMatch(suggestion -> suggestion.word().endsWith("=")
                                || suggestion.word().endsWith("/"));
        List<String> answer = new ArrayList<>(List.of(parts ? "parts" : "words"));
        answer.addAll(lines);
        return answer;
    }

    private static String described(Suggestion suggestion) {
        String text = suggestion.word().replace("\\", "\\\\").replace(":", "\\:");
        return suggestion.note().isEmpty() ? text : text + ":" + suggestion.note();
    }
}
