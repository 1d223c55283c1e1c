package org.ftqueue.shell.command.queue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.PartialWork;

/**
 * How far a push of several steps has come. Each step is a request of its own, so after a failure neither the whole command
 * may be repeated nor the request id of one step be given to the items of another.
 */
final class PushSteps {
    private final Integer queueId;
    private final List<String> words;
    private final String file;
    private final boolean raw;
    private final long fromLine;
    private final Long toLine;
    private long before;
    private int items;
    private long linesBefore;
    private long lines;
    private boolean inFlight;
    private List<String> options = List.of();

    /**
     * @param queueId null if the first of the words is the label
     * @param words   the label and the items, without the items if they come from a file
     * @param file    null if they do not
     * @param toLine  the last line to push; null for all
     */
    PushSteps(Integer queueId, List<String> words, String file, boolean raw, long fromLine, Long toLine) {
        this.queueId = queueId;
        this.words = words;
        this.file = file;
        this.raw = raw;
        this.fromLine = fromLine;
        this.toLine = toLine;
    }

    /** @param typed options of the push that each of its steps has, too */
    PushSteps withOptions(List<String> typed) {
        options = typed;
        return this;
    }

    /** A step with so many items begins. It ends with this line of the file, or with this item of the command line. */
    void next(int count, long lastLine) {
        inFlight = true;
        before += items;
        items = count;
        linesBefore += lines;
        lines = lastLine - first() + 1;
    }

    /** The step that began last is stored. */
    void stored() {
        inFlight = false;
    }

    /** The first line after the last step. */
    long nextLine() {
        return first() + lines;
    }

    /** Of all steps. */
    long items() {
        return before + items;
    }

    /** Adds the position to a failure in the last step, or after it. */
    Failure interrupted(Failure failure) {
        if (!inFlight) {
            return items() == 0
                    ? failure.because(failure.getMessage() + "; nothing was pushed")
                    : failure.at(PartialWork.counted(items(), "item") + " pushed before; continue with "
                            + (file == null ? "those after them" : "--from-line " + nextLine()));
        }
        boolean unknown = failure.request().isPresent();
        if (before == 0 && !(unknown && isStream())) {
            return failure;
        }
        String line = (before == 0 ? "" : PartialWork.counted(before, "item") + " pushed before; ")
                + "the error concerns " + span();
        if (file != null && !unknown) {
            line += "; continue with --from-line " + first();
        } else if (isStream()) {
            line += "; once the outcome is known, continue with --from-line " + nextLine();
        }
        return failure.at(new Failure.Step(line, again()));
    }

    /** The last step was done, but its answer is lost. */
    Failure unanswered(Failure failure) {
        return before == 0 && !isStream()
                ? failure
                : failure.at(new Failure.Step("it is the answer for " + span(), again()));
    }

    private String span() {
        String noun = lines == items && linesBefore == before ? "item" : "line";
        return lines == 1 ? noun + " " + first() : noun + "s " + first() + " to " + (nextLine() - 1);
    }

    private long first() {
        return fromLine + linesBefore;
    }

    /** The command that asks for the last step, and pushes what comes behind it where that can be read again. */
    private List<String> again() {
        List<String> again = new ArrayList<>(List.of("queue", "push"));
        again.addAll(options);
        if (queueId != null) {
            again.addAll(List.of("--id", queueId.toString()));
        }
        if (file != null) {
            again.addAll(List.of("--file", file, "--from-line", Long.toString(first())));
        }
        if (raw) {
            again.add("--raw");
        }
        Long end = isStream() ? Long.valueOf(nextLine() - 1) : toLine;
        if (end != null) {
            again.addAll(List.of("--to-line", end.toString()));
        }
        int labels = queueId == null ? 1 : 0;
        List<String> left = new ArrayList<>(words.subList(0, labels));
        if (file == null) {
            left.addAll(words.subList(labels + (int) before, words.size()));
        }
        if (!left.isEmpty()) {
            again.add("--");
            again.addAll(left);
        }
        return again;
    }

    /** Cut into steps as its items came, which is never the same again. */
    private boolean isStream() {
        return file != null && (file.equals("-") || !Files.isRegularFile(Path.of(file)));
    }
}
