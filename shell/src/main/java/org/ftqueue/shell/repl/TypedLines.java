package org.ftqueue.shell.repl;

import java.util.ArrayList;
import java.util.List;
import java.util.ListIterator;

/** The statements that one Enter has sent. A paste has several lines, and a failure skips the later ones. */
final class TypedLines {
    private final List<Statement> statements = new ArrayList<>();

    /** For each statement, the number of lines below the one in which it ends. */
    private final List<Integer> linesBelow = new ArrayList<>();

    private final List<String> lines;

    TypedLines(String text) {
        this.lines = List.of(text.split("\n", -1));
    }

    /** Returns all statements, in their order. Call it once. */
    List<Statement> parse(Grammar grammar) throws LineSyntaxException {
        ListIterator<String> following = lines.listIterator();
        while (following.hasNext()) {
            for (Statement statement : LineParser.parse(new StringBuilder(following.next()), following, grammar)) {
                statements.add(statement);
                linesBelow.add(Math.max(0, count() - following.nextIndex()));
            }
        }
        return statements;
    }

    /** Returns the number of lines, without empty ones at the end. */
    int count() {
        int count = lines.size();
        while (count > 0 && lines.get(count - 1).isBlank()) {
            count--;
        }
        return count;
    }

    /** Returns how many lines are skipped if the statement with this index fails; 0 if they have only comments. */
    int skippedAfter(int index) {
        int below = linesBelow.get(index);
        return linesBelow.get(linesBelow.size() - 1) < below ? below : 0;
    }
}
