package org.ftqueue.client;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.text.ShellWord;

/** The right on a queue that a refusal names. Replicas compare that hint, so its words never change. */
record MissingRight(String identity, String right, QueueRef queue) {
    private static final Pattern HINT = Pattern.compile(
            "(?s)'(.+?)'(?: with key \\S+)? needs the right '(\\w+)' on queue (?:'(.+)'|id (\\d{1,9}))");

    /** A grant would read such a label as a pattern. */
    private static final Pattern WILDCARD = Pattern.compile("[*?\\[\\\\]");

    /** Returns empty for any other refusal. */
    static Optional<MissingRight> of(Outcome.Rejected refusal) {
        Matcher hint = HINT.matcher(refusal.hint());
        if (refusal.reason() != Reason.ACCESS_DENIED || !hint.matches()) {
            return Optional.empty();
        }
        QueueRef queue = hint.group(3) == null
                ? QueueRef.of(Integer.parseInt(hint.group(4)))
                : QueueRef.of(Label.of(hint.group(3)));
        return Optional.of(new MissingRight(hint.group(1), hint.group(2), queue));
    }

    /** Returns the text that follows the hint. */
    String remedy() {
        Object label = queue instanceof QueueRef.ByLabel named
                        && !WILDCARD.matcher(named.label().toString()).find()
                ? named.label()
                : "QUEUE";
        return "; cancel the job, or run: ftq access grant " + ShellWord.operands(identity, right, label);
    }
}
