package org.ftqueue.shell.repl;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.internal.tls.Secrets;
import org.ftqueue.shell.environment.Trait;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Finds where the syntax would read a statement otherwise than its author probably meant, and shows how to write either
 * meaning.
 *
 * @param line the text that holds the statement
 * @param words the words of the statement, at least one
 * @param end the index after the statement and its comment
 */
record Misreading(Grammar grammar, CharSequence line, List<Word> words, int end) {
    private static final int LONGEST_EXAMPLE = 200;

    /** Matches the beginning of a word. A word such as {@code <b>bold</b>} is markup. */
    private static final Pattern OPERATOR = Pattern.compile("&&|&$|\\|\\|?|[12&]?>>?|<<?+(?![^>]*+>)|\\$\\(|`");

    /**
     * A word and its place in the line.
     *
     * @param text without quotes and escapes
     * @param dropped the index of its first quote or backslash that looks like a part of the text
     */
    record Word(String text, int start, int end, OptionalInt dropped) {
        boolean isBare() {
            return text.length() == end - start;
        }
    }

    /** Returns the cause and the remedy of the first likely mistake. The items of a push after {@code --} have none. */
    Optional<String> find() {
        List<String> texts = texts();
        List<Grammar.Named> commands = grammar.commands(texts);
        int push = commands.stream()
                .filter(command -> command.is(Trait.TakesItems.class))
                .mapToInt(Grammar.Named::end)
                .findFirst()
                .orElse(-1);
        int dashes = push < 0 ? -1 : texts.subList(push, texts.size()).indexOf("--");
        if (dashes >= 0 && push + dashes < words.size() - 1) {
            Word last = words.get(push + dashes);
            return new Misreading(grammar, line, words.subList(0, push + dashes + 1), last.end()).find();
        }
        List<Word> message = message(commands);
        return dropped().or(() -> comment(message)).or(() -> operator(message)).or(() -> innerQuotes(message));
    }

    /**
     * Refuses statements of which a later one is no command. The first half of a text must not be stored before its second half fails.
     */
    static void requireCommands(List<Statement> statements, Grammar grammar) throws LineSyntaxException {
        for (Statement statement : statements.subList(Math.min(1, statements.size()), statements.size())) {
            String word = statement.words().get(0);
            if (!statement.leaves()
                    && !statement.ignoreFailure()
                    && !grammar.isCommand(word)
                    && !word.startsWith("-")
                    && !OpCodeLine.beginsAt(word, 0)) {
                throw new LineSyntaxException(quoted(word)
                        + " is no command; if it belongs to the text before it, put that in quotes: 'one; two'");
            }
        }
    }

    /** Returns the text as one word of this shell, or a placeholder if it is long. */
    private static String quoted(String text) {
        if (text.length() > LONGEST_EXAMPLE) {
            return text.contains("'") ? "\"TEXT\"" : "'TEXT'";
        }
        String shown = Secrets.hide(text);
        return shown.contains("'") ? '"' + shown.replace("\\", "\\\\").replace("\"", "\\\"") + '"' : "'" + shown + "'";
    }

    /** Returns the remedy for a word that has lost a character: the word in quotes, or the whole message if it is part of one. */
    String remedy(Word word) {
        List<Word> message = message(grammar.commands(texts()));
        return message.contains(word)
                ? write(message.get(0).start(), last(message).end())
                : write(word.start(), word.end());
    }

    private Optional<String> dropped() {
        return words.stream()
                .filter(word -> word.dropped().isPresent())
                .findFirst()
                .map(word -> {
                    int index = word.dropped().orElseThrow();
                    return line.charAt(index) == '"' && LineParser.followsBracket(line, index)
                            ? character(index)
                                    + " would be removed, as in a shell; put JSON in single quotes, '{\"a\": 1}'"
                            : removed(index, word);
                });
    }

    /** A comment is taken as meant if a space follows its sign, except after a message without quotes. */
    private Optional<String> comment(List<Word> message) {
        Word last = last(words);
        String rest = typed(last.end(), end).stripLeading();
        if (!rest.startsWith("#")) {
            return Optional.empty();
        }
        int index = end - rest.length();
        boolean inMessage = message.contains(last) && last.isBare();
        boolean attached = rest.length() > 1 && rest.charAt(1) != '#' && !Character.isWhitespace(rest.charAt(1));
        return inMessage || attached
                ? Optional.of(character(index) + " begins a comment; for a comment, "
                        + (inMessage ? "put the message in quotes, and " : "") + "write a space after it; "
                        + write(inMessage ? message.get(0).start() : index, end))
                : Optional.empty();
    }

    private Optional<String> operator(List<Word> message) {
        for (Word word : words) {
            Matcher found = OPERATOR.matcher(line).region(word.start(), word.end());
            // In a message, most of these signs are prose, and arrive as typed.
            if (found.lookingAt()
                    && (message.isEmpty()
                            || word.text().equals("&&")
                            || (word.text().equals("<") && word.equals(message.get(0))))) {
                return Optional.of("the " + found.group() + " in column " + (word.start() + 1)
                        + " is an argument here, not an operator; " + instead(found.group()) + "; " + remedy(word));
            }
        }
        return Optional.empty();
    }

    private static String instead(String operator) {
        return switch (operator) {
            case "<", "<<" -> "--file FILE reads a file";
            case "&&" -> "a semicolon separates commands";
            case "||" -> "a - in front of a command ignores its failure";
            default -> "it works when your system's shell runs ftq";
        };
    }

    private Optional<String> innerQuotes(List<Word> message) {
        return message.stream()
                .filter(word -> message.size() > 1 && isQuote(line.charAt(word.start())))
                .findFirst()
                .map(word -> removed(word.start(), word));
    }

    private String removed(int index, Word word) {
        return character(index) + " would be removed, as in a shell; if that is meant, leave it out; " + remedy(word);
    }

    /** Returns the words that the command joins to a message; none if it takes no message. */
    private List<Word> message(List<Grammar.Named> commands) {
        if (commands.isEmpty() || !commands.get(0).is(Trait.TakesMessage.class)) {
            return List.of();
        }
        Grammar.Named command = commands.get(0);
        List<Word> arguments = new ArrayList<>();
        boolean options = true;
        int at = command.end();
        while (at < words.size()) {
            Word word = words.get(at++);
            String[] parts = word.text().split("=", 2);
            Optional<OptionSpec> option =
                    options && word.text().startsWith("-") ? grammar.option(command, parts[0]) : Optional.empty();
            if (option.isPresent()) {
                at += parts.length == 1 ? option.get().arity().min() : 0;
            } else if (options && word.text().equals("--")) {
                options = false;
            } else {
                arguments.add(word);
            }
        }
        return arguments.stream().skip(1).toList();
    }

    /** Returns the words without the dash that ignores a failure. */
    private List<String> texts() {
        List<String> texts = new ArrayList<>(words.stream().map(Word::text).toList());
        if (texts.get(0).startsWith("-")) {
            texts.set(0, texts.get(0).substring(1));
        }
        return texts;
    }

    private String write(int from, int to) {
        String text = typed(from, to).strip();
        boolean enclosed = text.length() > 1 && isQuote(text.charAt(0)) && text.endsWith(text.substring(0, 1));
        return "as text, write " + quoted(enclosed ? text.substring(1, text.length() - 1) : text);
    }

    private String character(int index) {
        return "the " + line.charAt(index) + " in column " + (index + 1);
    }

    private String typed(int from, int to) {
        return line.subSequence(from, to).toString();
    }

    private static boolean isQuote(char c) {
        return c == '\'' || c == '"';
    }

    private static Word last(List<Word> some) {
        return some.get(some.size() - 1);
    }
}
