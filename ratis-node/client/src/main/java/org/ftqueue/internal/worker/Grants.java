package org.ftqueue.internal.worker;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.RejectionDetail.MissingRight;
import org.ftqueue.internal.text.ShellWord;

/** Words the command that grants a missing right. */
public final class Grants {
    /** A grant would read such a label as a pattern. */
    private static final Pattern WILDCARD = Pattern.compile("[*?\\[\\\\]");

    private static final List<String> WORKER_RIGHTS = List.of("read", "push", "take", "declare");

    private Grants() {}

    /** Returns the text that follows the hint. */
    static String remedy(MissingRight missing) {
        return "; cancel the job, or " + command(missing, missing.right());
    }

    /** Returns why a worker cannot work. If a right on a queue is missing, the hint ends with a grant of all that a worker needs there. */
    public static RuntimeException ofWorker(RuntimeException why) {
        if (!(why instanceof RejectedException refusal && refusal.detail().orElse(null) instanceof MissingRight missing)
                || !WORKER_RIGHTS.contains(missing.right())) {
            return why;
        }
        String remedy = ofWorker(missing);
        Outcome.Rejected given = refusal.rejection();
        return given.hint().contains("ftq access grant")
                ? why
                : new RejectedException(new Outcome.Rejected(
                        Optional.empty(), given.reason(), given.hint() + remedy, List.of(missing)));
    }

    /** Returns the text that follows the hint: a grant of all that a worker needs on that queue. */
    public static String ofWorker(MissingRight missing) {
        return "; " + command(missing, String.join(",", WORKER_RIGHTS));
    }

    private static String command(MissingRight missing, String rights) {
        Object label = missing.queue() instanceof QueueRef.ByLabel named
                        && !WILDCARD.matcher(named.label().toString()).find()
                ? named.label()
                : "QUEUE";
        return "run: ftq access grant " + ShellWord.operands(missing.identity(), rights, label);
    }
}
