package org.ftqueue.shell.command.queue.repair;

import org.ftqueue.shell.render.Output;

/** What a retry says of the work that a job has done before. */
public final class RetryNotes {
    /** The end of the help for each {@code --from-start}. */
    public static final String FROM_START_HELP = " The writes and pushes of 'once' are not repeated.";

    private RetryNotes() {}

    /** Says what a retry from the start does not repeat. */
    public static void fromStart(Output output) {
        output.remark(
                "checkpoints are dropped, so all steps run again; the writes and pushes of 'once' are not repeated");
    }

    /** Says what a new body does not change. */
    static void newBody(boolean fromStart, Output output) {
        if (fromStart) {
            fromStart(output);
        }
        output.remark(
                fromStart
                        ? "committed effects reflect the old body"
                        : "only the body is new; checkpoints and committed effects reflect the old body");
    }
}
