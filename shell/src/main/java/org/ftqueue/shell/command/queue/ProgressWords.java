package org.ftqueue.shell.command.queue;

import org.ftqueue.api.Progress;

/** Describes the progress of a job for a person. The caller must make control characters visible. */
final class ProgressWords {
    private static final int BAR_WIDTH = 20;

    private ProgressWords() {}

    /** Returns a percentage, or the count if there is no total. */
    static String brief(Progress progress) {
        return progress.total().isPresent() ? percent(progress) + " %" : Long.toString(progress.done());
    }

    /** Returns a bar if there is a total, then the counts and the text. */
    static String line(Progress progress) {
        String text = progress.text().isEmpty() ? "" : ": " + progress.text();
        if (progress.total().isEmpty()) {
            return progress.done() + " done" + text;
        }
        int filled = percent(progress) * BAR_WIDTH / 100;
        return "[" + "#".repeat(filled) + ".".repeat(BAR_WIDTH - filled) + "] " + brief(progress) + ", "
                + progress.done() + " of " + progress.total().getAsLong() + text;
    }

    /** Rounds down, so that 100 means all. */
    private static int percent(Progress progress) {
        long total = progress.total().orElseThrow();
        return progress.done() >= total ? 100 : Math.min(99, (int) (100.0 * (double) progress.done() / (double) total));
    }
}
