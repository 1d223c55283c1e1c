package org.ftqueue.it.jobs;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;

/**
 * A line of a generated job, with the lines up to its {@code end} if it opens a block. A program is the body of its item: one block
 * {@code job}, with {@code VERB [NAME [COUNT]]} on each line. In a loop, {@code $} in a name stands for the index.
 *
 * <p>A <em>point</em> is where a fault can strike: before each statement, and before the {@code end} of each block other than {@code try},
 * {@code retry}, {@code undo} and {@code threads}. It is named {@code LINE.INDEX}; lines count from 1, and the index is 0 outside a loop.
 */
record Statement(int line, Verb verb, String name, int count, List<Statement> body, int endLine) {
    /** Written in lower case, with hyphens. */
    enum Verb {
        JOB,
        /** Inserts a row with the name, in the transaction of the enclosing once. */
        WRITE,
        /** Pushes the name to the queue whose label is that of the job's queue with {@code -out}. */
        PUSH,
        /** As {@link #PUSH}, but at once, and remembered with the job. */
        ENQUEUE,
        /** Throws. */
        FAIL,
        /** Throws the first time that a run reaches this point. */
        FLAKY,
        /** Takes 5 ms, so that threads overlap. */
        PAUSE,
        ONCE,
        /** A once with the label of the job's queue as its own key. */
        KEYED_ONCE,
        /** Sets a savepoint in the enclosing once, runs its body, and rolls back to the savepoint. */
        UNDO,
        STEP,
        /** Catches what {@link #FAIL} throws. */
        TRY,
        /** Runs its body up to three times, while that throws an ordinary exception. */
        RETRY,
        /** Runs each statement on a thread of its own, waits for all, and throws if one has. */
        THREADS,
        /** Runs its body if the row with the name is committed. */
        IF_WRITTEN,
        IF_UNWRITTEN,
        /** Reads for which indexes below the count the row with the name is missing, and then runs its body for each. */
        EACH_UNWRITTEN,
        /** Runs its body for each index from the checkpoint with the name up to the count, and stores the next index each time. */
        EACH_UNSAVED;

        boolean opensBlock() {
            return !EnumSet.range(WRITE, PAUSE).contains(this);
        }

        boolean hasEndPoint() {
            return opensBlock() && !EnumSet.of(TRY, RETRY, THREADS, UNDO).contains(this);
        }

        boolean isOnce() {
            return this == ONCE || this == KEYED_ONCE;
        }
    }

    static Statement parse(String program) {
        return parse(program.lines().map(String::strip).toList(), 1);
    }

    private static Statement parse(List<String> lines, int line) {
        String[] words = lines.get(line - 1).split(" ");
        Verb verb = Verb.valueOf(words[0].toUpperCase(Locale.ROOT).replace('-', '_'));
        List<Statement> body = new ArrayList<>();
        int last = line;
        while (verb.opensBlock() && !lines.get(last++).equals("end")) {
            Statement inner = parse(lines, last);
            body.add(inner);
            last = inner.endLine;
        }
        return new Statement(
                line,
                verb,
                words.length > 1 ? words[1] : "",
                words.length > 2 ? Integer.parseInt(words[2]) : 0,
                body,
                last);
    }

    String name(int index) {
        return name.replace("$", Integer.toString(index));
    }

    String point(int index) {
        return line + "." + index;
    }

    String endPoint(int index) {
        return endLine + "." + index;
    }
}
