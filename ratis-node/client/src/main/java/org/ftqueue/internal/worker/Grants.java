package org.ftqueue.internal.worker;

import java.util.regex.Pattern;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RejectionDetail.MissingRight;
import org.ftqueue.internal.text.ShellWord;

/** Words the command that grants a missing right. */
final class Grants {
    /** A grant would read such a label as a pattern. */
    private static final Pattern WILDCARD = Pattern.compile("[*?\\[\\\\]");

    private Grants() {}

    /** Returns the text that follows the hint. */
    static String remedy(MissingRight missing) {
        Object label = missing.queue() instanceof QueueRef.ByLabel named
                        && !WILDCARD.matcher(named.label().toString()).find()
                ? named.label()
                : "QUEUE";
        return "; cancel the job, or run: ftq access grant "
                + ShellWord.operands(missing.identity(), missing.right(), label);
    }
}
