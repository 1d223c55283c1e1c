package org.ftqueue.shell.repl;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * Splits a line into statements and words. {@code ;} and a line feed separate statements, {@code #} at the start of a
 * word begins a comment, {@code '…'} is taken as it stands, in {@code "…"} and outside of quotes a backslash protects
 * the next character ({@code \n} and {@code \t} inside double quotes are a line feed and a tab). A backslash in front
 * of a line feed joins the two lines. A statement may start with the word {@code ftq}, as examples do.
 *
 * <p>What a word processor or a web page puts in the place of quotes and blanks is refused where it would have been one:
 * it means nothing here, and whoever pasted the line cannot see that. So is each {@link Misreading}.
 */
public final class LineParser {
    /** In characters: several times what one command can carry. */
    private static final int LONGEST_CONTINUED = 16 << 20;

    private static final int MOST_STATEMENTS = 10_000;
    private static final int MOST_WORDS = 200_000;

    private final StringBuilder line;
    private final Iterator<String> following;
    private final List<Misreading.Word> typed = new ArrayList<>();
    private OptionalInt dropped = OptionalInt.empty();
    private final List<Statement> statements = new ArrayList<>();
    private List<String> words = new ArrayList<>();
    private StringBuilder word;
    private int at;
    private int wordStart;
    private int wordsInLine;

    /** Null if no {@link Misreading} is looked for, as in a line that is still being typed. */
    private final @Nullable Grammar grammar;

    private LineParser(StringBuilder line, Iterator<String> following, @Nullable Grammar grammar) {
        this.line = line;
        this.following = following;
        this.grammar = grammar;
    }

    public static List<Statement> parse(String line, Grammar grammar) throws LineSyntaxException {
        return parse(new StringBuilder(line), Collections.emptyIterator(), grammar);
    }

    /** Parses a line, and appends following lines to it while a quote is open or a backslash ends it. */
    static List<Statement> parse(StringBuilder line, Iterator<String> following, Grammar grammar)
            throws LineSyntaxException {
        LineParser parser = new LineParser(line, following, grammar);
        parser.run();
        return parser.statements;
    }

    /** Reads only up to the end of what has been typed, where a quote may still be open. */
    public static UnfinishedStatement unfinished(String typed) {
        LineParser parser = new LineParser(new StringBuilder(typed), Collections.emptyIterator(), null);
        try {
            parser.readWords();
        } catch (LineSyntaxException open) {
            // the last word, as far as it goes
        }
        return parser.word == null
                ? new UnfinishedStatement(parser.words, "", typed.length())
                : new UnfinishedStatement(parser.words, parser.word.toString(), parser.wordStart);
    }

    private void run() throws LineSyntaxException {
        readWords();
        endStatement(at);
    }

    private void readWords() throws LineSyntaxException {
        while (at < line.length()) {
            char c = line.charAt(at++);
            if (isAtCommand() && OpCodeLine.beginsAt(line, at - 1)) {
                readOpCode();
            } else if (c == '\'' || c == '"') {
                quoted(c);
            } else if (c == '\\' && hasMore() && line.charAt(at) == '\n') {
                at++;
            } else if (c == '\\') {
                suspectIf(isLetterOrDigit(at));
                word().append(escaped());
            } else if (c == ';' || c == '\n') {
                endStatement(at - 1);
            } else if (Character.isWhitespace(c)) {
                endWord(at - 1);
            } else if (c == '#' && word == null) {
                skipRestOfLine();
            } else {
                refuseLookalike(c);
                word().append(c);
            }
        }
    }

    private boolean isAtCommand() {
        return word == null
                ? words.isEmpty() || words.equals(List.of("-"))
                : words.isEmpty() && "-".contentEquals(word);
    }

    /** The rest of the line is one word. */
    private void readOpCode() {
        int start = at - 1;
        skipRestOfLine();
        statements.add(new Statement(List.of(line.substring(start, at)), word != null || !words.isEmpty()));
        word = null;
        words.clear();
        typed.clear();
    }

    /** Takes the following line if this one is used up. */
    private boolean hasMore() {
        if (at == line.length() && at < LONGEST_CONTINUED && following.hasNext()) {
            line.append('\n').append(following.next());
        }
        return at < line.length();
    }

    private boolean isLetterOrDigit(int index) {
        return index >= 0 && index < line.length() && Character.isLetterOrDigit(line.charAt(index));
    }

    /** Notes that the quote or backslash just read was probably meant as text. */
    private void suspectIf(boolean looksLikeText) {
        if (looksLikeText && dropped.isEmpty()) {
            dropped = OptionalInt.of(at - 1);
        }
    }

    private void refuseLookalike(char c) throws LineSyntaxException {
        if (Character.isSpaceChar(c)) {
            throw new LineSyntaxException(String.format(
                    "column %d has a no-break space (U+%04X), which does not separate words; type a normal"
                            + " space, or put the text in quotes",
                    at, (int) c));
        }
        if (isTypographicQuote(c) && (word == null || !word.isEmpty() && word.charAt(word.length() - 1) == '=')) {
            throw new LineSyntaxException("the " + c + " in column " + at + " quotes nothing here; use ' or \", or \\"
                    + c + " if it belongs to the text");
        }
    }

    /** Beside those that open and close in one language or another, some that Unicode counts as brackets and others. */
    public static boolean isTypographicQuote(int c) {
        return Character.getType(c) == Character.INITIAL_QUOTE_PUNCTUATION
                || Character.getType(c) == Character.FINAL_QUOTE_PUNCTUATION
                || "\u201A\u201E\u301D\uFF02\uFF07".indexOf(c) >= 0;
    }

    /** Up to the end of its line, which ends the statement too. */
    private void skipRestOfLine() {
        int end = line.indexOf("\n", at);
        at = end < 0 ? line.length() : end;
    }

    private void quoted(char quote) throws LineSyntaxException {
        int column = at;
        suspectIf(quote == '"' && followsBracket(line, at - 1));
        // An apostrophe, or a quote that was left open, must not swallow the commands below it.
        boolean apostrophe = isLetterOrDigit(at - 2);
        int endOfLine = line.length();
        String open = "the " + quote + " in column " + column + " is not closed";
        suspectIf(apostrophe);
        StringBuilder text = word();
        while (apostrophe ? at < line.length() : hasMore()) {
            char c = line.charAt(at++);
            if (c == quote) {
                if (at > endOfLine && at < line.length() && " \t;\\".indexOf(line.charAt(at)) < 0) {
                    throw new LineSyntaxException(open);
                }
                // SQL and CSV double a quote to keep it.
                suspectIf(isLetterOrDigit(at) || (at < line.length() && line.charAt(at) == quote));
                return;
            }
            if (c == '\\' && quote == '"' && hasMore() && line.charAt(at) == '\n') {
                at++;
            } else if (c == '\\' && quote == '"') {
                suspectIf(isLetterOrDigit(at) && ("nt".indexOf(line.charAt(at)) < 0 || isDrive(text)));
                char next = escaped();
                text.append(next == 'n' ? '\n' : next == 't' ? '\t' : next);
            } else {
                text.append(c);
            }
        }
        if (apostrophe && grammar != null) {
            Misreading.Word rest = new Misreading.Word(text.toString(), wordStart, at, dropped);
            typed.add(rest);
            throw new LineSyntaxException(open + "; " + new Misreading(grammar, line, typed, at).remedy(rest));
        }
        throw LineSyntaxException.unfinished(open);
    }

    private static boolean isDrive(CharSequence text) {
        return text.length() == 2 && text.charAt(0) >= 'A' && text.charAt(0) <= 'Z' && text.charAt(1) == ':';
    }

    /** Returns whether a bracket of JSON stands before this index. */
    static boolean followsBracket(CharSequence text, int index) {
        int before = index - 1;
        while (before >= 0 && text.charAt(before) == ' ') {
            before--;
        }
        return before >= 0 && "{[".indexOf(text.charAt(before)) >= 0;
    }

    private char escaped() throws LineSyntaxException {
        if (at == line.length()) {
            throw LineSyntaxException.unfinished("the line ends with a backslash; a backslash itself is written \\\\");
        }
        return line.charAt(at++);
    }

    private StringBuilder word() {
        if (word == null) {
            wordStart = at - 1;
            word = new StringBuilder();
        }
        return word;
    }

    private void endWord(int end) throws LineSyntaxException {
        if (word != null) {
            if (++wordsInLine > MOST_WORDS) {
                throw new LineSyntaxException(
                        "a line has at most " + MOST_WORDS + " words; push more items with --file");
            }
            String text = word.toString();
            words.add(text);
            typed.add(new Misreading.Word(text, wordStart, end, dropped));
            dropped = OptionalInt.empty();
            word = null;
        }
    }

    private void endStatement(int end) throws LineSyntaxException {
        endWord(end);
        if (words.isEmpty()) {
            return;
        }
        boolean ignoreFailure = words.get(0).startsWith("-");
        if (ignoreFailure) {
            String first = words.get(0).substring(1);
            if (first.startsWith("-")) {
                throw new LineSyntaxException("a command cannot start with '" + words.get(0)
                        + "'; one - in front of a command ignores its failure, options come after the command");
            }
            if (first.isEmpty()) {
                words.remove(0);
            } else {
                words.set(0, first);
            }
            if (words.isEmpty()) {
                throw new LineSyntaxException("there is no command after the -");
            }
        }
        if (words.size() > 1 && words.get(0).equals("ftq")) {
            words.remove(0);
        }
        if (statements.size() == MOST_STATEMENTS) {
            throw new LineSyntaxException(
                    "a line has at most " + MOST_STATEMENTS + " commands; write one on each line");
        }
        Optional<String> mistake =
                grammar == null ? Optional.empty() : new Misreading(grammar, line, typed, end).find();
        if (mistake.isPresent()) {
            throw new LineSyntaxException(mistake.get());
        }
        statements.add(new Statement(words, ignoreFailure));
        typed.clear();
        words = new ArrayList<>();
    }
}
