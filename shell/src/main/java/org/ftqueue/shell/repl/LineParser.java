package org.ftqueue.shell.repl;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Splits a line into statements and words. {@code ;} and a line feed separate statements, {@code #} at the start of a
 * word begins a comment, {@code '…'} is taken as it stands, in {@code "…"} and outside of quotes a backslash protects
 * the next character ({@code \n} and {@code \t} inside double quotes are a line feed and a tab). A backslash in front
 * of a line feed joins the two lines. A statement may start with the word {@code ftq}, as examples do.
 *
 * <p>What a word processor or a web page puts in the place of quotes and blanks is refused where it would have been one:
 * it means nothing here, and whoever pasted the line cannot see that.
 */
public final class LineParser {
    private final String line;
    private final List<Statement> statements = new ArrayList<>();
    private List<String> words = new ArrayList<>();
    private StringBuilder word;
    private int at;
    private int wordStart;
    private Optional<String> warning = Optional.empty();

    private LineParser(String line) {
        this.line = line;
    }

    public static List<Statement> parse(String line) throws LineSyntaxException {
        LineParser parser = new LineParser(line);
        parser.run();
        return parser.statements;
    }

    /** Reads only up to the end of what has been typed, where a quote may still be open. */
    public static UnfinishedStatement unfinished(String typed) {
        LineParser parser = new LineParser(typed);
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
        endStatement();
    }

    private void readWords() throws LineSyntaxException {
        while (at < line.length()) {
            char c = line.charAt(at++);
            if (c == '\'' || c == '"') {
                quoted(c);
            } else if (c == '\\' && at < line.length() && line.charAt(at) == '\n') {
                at++;
            } else if (c == '\\') {
                word().append(escaped());
            } else if (c == ';' || c == '\n') {
                endStatement();
            } else if (Character.isWhitespace(c)) {
                endWord();
            } else if (c == '#' && word == null) {
                skipComment();
            } else {
                refuseLookalike(c);
                word().append(c);
            }
        }
    }

    private void refuseLookalike(char c) throws LineSyntaxException {
        if (Character.isSpaceChar(c)) {
            throw new LineSyntaxException(String.format(
                    "column %d has a no-break space (U+%04X), which does not separate words; type a normal"
                            + " space, or put the text in quotes",
                    at, (int) c));
        }
        if (isTypographicQuote(c) && (word == null || word.toString().endsWith("="))) {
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
    private void skipComment() {
        int end = line.indexOf('\n', at);
        at = end < 0 ? line.length() : end;
    }

    private void quoted(char quote) throws LineSyntaxException {
        int column = at;
        if (quote == '"' && followsBracket()) {
            warning = Optional.of("the \" in column " + column
                    + " is removed, as in a shell; put JSON in single quotes: '{\"a\": 1}'");
        }
        StringBuilder text = word();
        while (at < line.length()) {
            char c = line.charAt(at++);
            if (c == quote) {
                return;
            }
            if (c == '\\' && quote == '"' && at < line.length() && line.charAt(at) == '\n') {
                at++;
            } else if (c == '\\' && quote == '"') {
                char next = escaped();
                text.append(next == 'n' ? '\n' : next == 't' ? '\t' : next);
            } else {
                text.append(c);
            }
        }
        throw LineSyntaxException.unfinished("the " + quote + " in column " + column + " is not closed");
    }

    private boolean followsBracket() {
        int before = at - 2;
        while (before >= 0 && line.charAt(before) == ' ') {
            before--;
        }
        return before >= 0 && "{[".indexOf(line.charAt(before)) >= 0;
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

    private void endWord() {
        if (word != null) {
            words.add(word.toString());
            word = null;
        }
    }

    private void endStatement() throws LineSyntaxException {
        endWord();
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
        statements.add(new Statement(words, ignoreFailure, warning));
        warning = Optional.empty();
        words = new ArrayList<>();
    }
}
